import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { writeIndex } from '../../src/term/exam/index-page.tsx';
import { folderWith } from '../gradebook/folders.ts';

it('the index links to all packets and shows their outcomes', () => {
  const folder = folderWith({
    'marking.csv': `packet,name,outcome,points,reason,by,at
lab4/north/ada,Ada <b>,passed,,,Cleo,
lab4/north/bob,Bob,not-passed,-5,copied,Cleo,
lab4/south/fred,Fred,,,,,
lab5/north/ada,Ada <b>,,,,,
`,
    'lab4/north/ada.html': '',
    'lab4/north/ada.pdf': '',
    'lab4/north/ada.student.html': '',
  });
  writeIndex(folder);
  const page = readFileSync(join(folder, 'index.html'), 'utf8');
  expect([...page.matchAll(/ href="(lab[^"]*)"/g)].map(([, href]) => href)).toEqual([
    'lab4/north/ada.html',
    'lab4/north/ada.pdf',
    'lab4/north/ada.student.html',
  ]);
  const text = page.replace(/<style>.*<\/style>/s, '').replace(/<[^>]*>/g, ' ');
  expect(text).toMatch(
    /Lab 4\s+2 of 3 marked.*Ada &lt;b.* passed .*Bob.* not passed, -5 points .*Fred.* open /s,
  );
  expect(text).toMatch(/Lab 5\s+0 of 1 marked/);
});
