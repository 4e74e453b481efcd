import { expect, it } from 'vitest';
import { indexPage } from '../../../src/term/exam/print.tsx';
import { folderWith } from '../../gradebook/folders.ts';

it('the index links to the packets that exist', () => {
  const folder = folderWith({
    'marking.csv': 'packet,name\nlab4/north/ada,Ada <b>\nlab4/north/bob,Bob\n',
    'lab4/north/ada.html': '',
    'lab4/north/ada.questions.html': '',
  });
  expect(indexPage(folder).match(/<a .*?<\/a>/g)).toEqual([
    '<a href="lab4/north/ada.questions.html">Questions for the student</a>',
    '<a href="lab4/north/ada.html">Keys for the examiner</a>',
  ]);
  expect(indexPage(folder).match(/<b>.*?<\/b>/g)).toEqual(['<b>Ada &lt;b> (lab4/north/ada)</b>']);
});
