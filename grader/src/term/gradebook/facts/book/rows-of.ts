/** Finds the few rows of a class that a rule or page about one student needs, without reading the others. */

import type { Adjustment } from '../../../../course/policy/adjustments.ts';
import { byLogin, indexOf } from '../../../lookup.ts';
import type { Marks } from '../tables/marks.ts';
import { folderOfRow, type UploadNote } from '../tables/uploads.ts';
import type { Book, OwnerWork } from './book.ts';
import { oncePerBook, oncePerLab } from './once-per-lab.ts';

const adjustmentsIn = oncePerBook(({ adjustments }) => indexOf(adjustments, ({ login }) => [login]));

export function adjustmentsOf(book: Book, ...logins: readonly string[]): Adjustment[] {
  return adjustmentsIn(book)(logins);
}

const marksIn = oncePerBook(({ marks }) => byLogin(marks));

export function marksOf(book: Book, login: string): Marks | undefined {
  return marksIn(book)(login)[0];
}

function workIndex(keysOf: (work: OwnerWork, book: Book) => readonly string[]) {
  return oncePerLab((book, lab) =>
    indexOf(
      book.work.filter((work) => work.lab === lab),
      (work) => keysOf(work, book),
    ),
  );
}

const byName = workIndex(({ owner }) => [owner]);
const byFolder = workIndex(({ lab, owner }, book) => book.rowsOf(lab, owner).map(folderOfRow));

export function workOfOwners(book: Book, lab: string, owners: readonly string[]): OwnerWork[] {
  return byName(book, lab)(owners);
}

/** The first owner that has a row in `submissions.csv` for an upload. */
export function workOfUpload(book: Book, { lab, repository }: UploadNote): OwnerWork | undefined {
  return byFolder(book, lab)([repository])[0];
}
