/** A download is as old as staff say, and says nothing about those whom it leaves out. Times are in milliseconds. */

import { byLogin, groupBy } from '../../../lookup.ts';
import type { Book } from '../../facts/book/book.ts';
import { oncePerLab } from '../../facts/book/once-per-lab.ts';
import type { OwnerWork } from '../../facts/book/work.ts';
import type { Seen } from '../../facts/store/seen.ts';
import { isUpload, type SubmissionRow } from '../../facts/tables/submissions.ts';
import { folderOfRow, readUploads, type UploadNote } from '../../facts/tables/uploads.ts';
import type { StudentLab } from '../student-lab.ts';
import { freeUntil, ownFreeUntil } from './moments.ts';
import { hasRepository, isComplete, knowsItsAge, seenIn, sourcesOf } from './sources.ts';

const notesIn = oncePerLab(({ folder }, lab) =>
  groupBy(
    readUploads(folder).uploads.filter((one) => one.lab === lab),
    ({ repository }) => repository,
  ),
);

/** What its download said about the upload in a row of `submissions.csv`. */
export function noteOfRow(
  book: Book,
  row: Pick<SubmissionRow, 'lab' | 'repository'>,
): UploadNote | undefined {
  return notesIn(book, row.lab).get(folderOfRow(row))?.[0];
}

/** The lines of `seen.jsonl` about an owner's downloads, or with '' those about the whole lab. */
export function downloadsOf(book: Book, lab: string, owner: string): Seen[] {
  return seenIn(book)
    .of(lab, owner)
    .filter(({ what, hash, isFileDate }) => what === 'download' && hash !== undefined && !isFileDate);
}

function latest(lines: readonly Pick<Seen, 'at'>[]): number {
  return Math.max(0, ...lines.flatMap(({ at }) => (at ? Date.parse(at) : [])));
}

const confirmationsOf = oncePerLab(({ confirmations }, lab) =>
  byLogin(confirmations.filter((row) => row.lab === lab)),
);

/** The time of the last download that left a student out, and of which staff have confirmed that she had no more work, or 0. */
export function confirmedAt(book: Book, { login, work }: StudentLab): number {
  return latest(
    confirmationsOf(
      book,
      work.lab,
    )(login).map(({ anomaly }) => ({ at: /^no-upload ([\d:TZ-]{20})$/.exec(anomaly)?.[1] })),
  );
}

/** When the last download was made that says nothing about an owner, or 0. */
export function leftOutAt(book: Book, { lab, owner }: OwnerWork): number {
  const own = downloadsOf(book, lab, owner);
  return latest(
    downloadsOf(book, lab, '').filter(
      (all) => !own.some(({ hash, at = all.at }) => hash === all.hash && at === all.at),
    ),
  );
}

/** A student's first score needs a download from after this moment. Undefined while the whole lab waits. */
export function neededAfter(book: Book, { assessment }: StudentLab): number | undefined {
  const { course, earlyLabs, now } = book;
  if (earlyLabs?.includes(assessment.lab)) return 0;
  return [freeUntil(course, assessment.lab), ownFreeUntil(course, assessment)].findLast(
    (at) => at < Date.parse(now),
  );
}

/** Whether a score can't be released, because its download is too old, has no time, or leaves the student out. */
export function waitsForDownload(book: Book, one: StudentLab): boolean {
  const { work, assessment, release } = one;
  const { lab, owner, pushes } = work;
  if (!sourcesOf(book, lab).includes('download') || !knowsItsAge(book)) return false;
  // Staff have entered an upload without an owner themselves.
  const uploads = pushes.filter((row) => isUpload(row) && noteOfRow(book, row)?.unassigned === undefined);
  const isElsewhere = uploads.length === 0 && (pushes.length > 0 || hasRepository(book, work));
  if (isElsewhere || assessment.exemption !== undefined || assessment.adjustment.isCarried) return false;
  const own = downloadsOf(book, lab, owner);
  const all = downloadsOf(book, lab, '');
  const needed = neededAfter(book, one) ?? 0;
  // `complete` speaks for those whom a download leaves out, but makes none newer.
  if (isComplete(book, one) && (uploads.length === 0 || all.length === 0 || leftOutAt(book, work) > needed))
    return false;
  const seenAt = Math.max(latest(own), confirmedAt(book, one));
  if (book.earlyLabs?.includes(lab))
    return release === undefined && uploads.length + own.length === 0 && seenAt === 0;
  const isUndated = latest(uploads.map((row) => ({ at: noteOfRow(book, row)?.seenAt }))) > seenAt;
  return isUndated || (release === undefined && seenAt <= needed);
}
