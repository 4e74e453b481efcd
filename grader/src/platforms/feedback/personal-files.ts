import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Destination, requireReplaceable, writeOutputs } from '../../files/outputs.ts';
import { Written } from '../../files/written.ts';
import { type Book, changeFolder, isArchive, type StudentEntry } from '../../term/gradebook/gradebook.ts';
import { scoresPage } from '../../term/status/personal/scores-page.ts';
import { htmlFile } from './html-file.tsx';
import { SCORES } from './lab-pages.ts';

export const PERSONAL_FOLDER: string = join('feedback', 'personal');

interface PersonalFile {
  readonly login: string;
  readonly path: string;
  readonly content: string;
}

/** Throws `WouldLoseWork` if someone has edited a page that is out of date. */
export function requireUneditedPersonalFiles(book: Book, students: readonly StudentEntry[]): void {
  const to = destinationOf(book);
  const withFile = students.filter((one) => existsSync(join(to.folder, nameOf(one))));
  requireReplaceable(to, changedFiles(book, withFile));
}

/** Writes the personal pages of students without a repository of their own. Returns the logins of those that changed. */
export function writePersonalFiles(book: Book, students: readonly StudentEntry[]): string[] {
  if (students.length === 0 || isArchive(book.folder)) return [];
  return changeFolder(book.folder, () => {
    const files = changedFiles(book, students);
    writeOutputs(destinationOf(book), files);
    return files.map(({ login }) => login);
  });
}

function changedFiles(book: Book, students: readonly StudentEntry[]): PersonalFile[] {
  return students.flatMap((one) => {
    const page = scoresPage(book, one);
    if (page === undefined) return [];
    const file = join(book.folder, PERSONAL_FOLDER, nameOf(one));
    const content = htmlFile(undefined, new Map([[SCORES, page]]));
    if (existsSync(file) && readFileSync(file, 'utf8') === content) return [];
    return { login: one.student.login, path: nameOf(one), content };
  });
}

function nameOf({ student }: StudentEntry): string {
  return `${student.login}.html`;
}

function destinationOf(book: Book): Destination {
  const folder = join(book.folder, PERSONAL_FOLDER);
  return {
    folder,
    written: Written.inFolder(folder),
    canMoveAside: () => true,
    advice: 'Move them out of that folder, or delete them. Then run the command again.',
  };
}
