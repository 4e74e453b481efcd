import { expect, it } from 'vitest';
import { indexPage } from '../../../src/term/exam/print.tsx';
import { folderWith } from '../../gradebook/folders.ts';

it('the index links to the packets that exist', () => {
  const folder = folderWith({
    'marking.csv': 'packet,name\nlab4/north/ada,Ada <b>\nlab4/north/bob,Bob\n',
    'lab4/north/ada.html': '',
  });
  expect(indexPage(folder).match(/<a .*?<\/a>/g)).toEqual([
    '<a href="lab4/north/ada.html">Ada &lt;b> (lab4/north/ada)</a>',
  ]);
});
