import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeFile } from '../../files/write.ts';
import type { Book } from '../../term/gradebook/book/book.ts';
import { isArchive } from '../../term/gradebook/folder/folder-format.ts';
import { changeFolder } from '../../term/gradebook/tables/change.ts';
import type { StudentEntry } from '../../term/gradebook/term.ts';
import { scoresPage } from '../../term/status/personal/scores-page.ts';
import { htmlFile } from './html-file.tsx';
import { SCORES } from './lab-pages.ts';

export const PERSONAL_FOLDER: string = join('feedback', 'personal');

/** Writes the personal pages of students without a repository of their own. Returns the logins of those that changed. */
export function writePersonalFiles(book: Book, students: readonly StudentEntry[]): string[] {
  if (students.length === 0 || isArchive(book.folder)) return [];
  return changeFolder(book.folder, () =>
    students.flatMap((one) => {
      const page = scoresPage(book, one);
      if (page === undefined) return [];
      const path = join(book.folder, PERSONAL_FOLDER, `${one.student.login}.html`);
      const html = htmlFile(undefined, new Map([[SCORES, page]]));
      if (existsSync(path) && readFileSync(path, 'utf8') === html) return [];
      writeFile(path, html);
      return one.student.login;
    }),
  );
}
