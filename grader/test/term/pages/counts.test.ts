import { expect, it } from 'vitest';
import { readBook } from '../../../src/term/gradebook/book/book.ts';
import { termOf } from '../../../src/term/gradebook/term.ts';
import { siteOf } from '../../../src/term/pages/site.ts';
import { folderWith } from '../../gradebook/folders.ts';
import { course2020, POLICY_2020 } from '../../gradebook/records.ts';

it.each([
  ['index.html', '1 student ·'],
  ['labs/lab1.html', '0 of 1 student submitted'],
  ['labs/lab3.html', '0 of 1 group submitted'],
])('%s counts a class of one in the singular', (path, text) => {
  const folder = folderWith({ 'roster.csv': 'name,studentId,login,email\nAda,1,ada,\n' });
  const site = siteOf(termOf(readBook(folder, course2020)), POLICY_2020);
  expect(site.get(path)()).toContain(text);
});
