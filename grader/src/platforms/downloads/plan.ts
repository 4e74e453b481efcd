/** What a download adds to the private folder. An upload that is known adds nothing. */

import { type Book, isNoteOf, type OwnerWork, type UploadNote } from '../../term/gradebook/gradebook.ts';
import type { SubmissionLine } from '../../term/grading/submissions-file.ts';
import { isContradicted } from './cases/worksheet-clock.ts';
import type { Found } from './found.ts';
import { hasSameBytes, isEarlierReading, knownRow, lastFileId } from './known-upload.ts';
import { decideTime, NO_TIME } from './times.ts';

export interface Planned {
  readonly found: Found;
  readonly note: UploadNote;
  /** Its row, with the time that the row will have. Undefined if it has no owner. */
  readonly line: SubmissionLine | undefined;
}

export function plan(
  book: Book,
  lab: string,
  all: readonly Found[],
  notes: readonly UploadNote[],
): Planned[] {
  const planned: Planned[] = [];
  const order = ({ uploader, hash, key }: Found): string => `${uploader} ${hash} ${key}`;
  for (const found of all.toSorted((a, b) => (order(a) < order(b) ? -1 : 1))) {
    const { work } = found.author;
    if (work === undefined) {
      const repository = `uploads/${lab}/_unassigned/${found.key}`;
      const old = notes.find((one) => one.repository === repository);
      const time = decideTime(book, lab, found.upload, found.author, found.given, old ? [old] : []);
      const isKept = old !== undefined && found.given.length === 0;
      planned.push({
        found,
        note: noteOf(lab, found, repository, isKept ? old : time, old, old !== undefined),
        line: undefined,
      });
      continue;
    }
    const added = planned.flatMap(({ line }) => (line?.owner === work.owner ? [line] : []));
    const rows = new Map([...book.rowsOf(lab, work.owner), ...added].map((row) => [row.repository, row]));
    const known = [...planned.map(({ note }) => note), ...notes];
    planned.push(planOwned(book, work, found, [...rows.values()], known));
  }
  return planned;
}

function planOwned(
  book: Book,
  { lab, owner }: OwnerWork,
  found: Found,
  rows: readonly SubmissionLine[],
  notes: readonly UploadNote[],
): Planned {
  const noteFor = (row: SubmissionLine): UploadNote | undefined => notes.find((one) => isNoteOf(one, row));
  const own = rows
    .filter((row) => {
      const { uploader = found.uploader, key } = noteFor(row) ?? {};
      return row.commit === '' && (uploader === found.uploader || key === found.key);
    })
    .sort((a, b) => a.sequence - b.sequence);
  const row = knownRow(book, found, own, noteFor);
  const old = row && noteFor(row);
  const earlier = own.findLast((other) => isEarlierReading(book, found, other, noteFor(other)));
  const isSame = (other: SubmissionLine): boolean =>
    other === row ||
    other === earlier ||
    (found.upload.platform === 'Moodle' && found.given.length === 1 && hasSameBytes(book, found, other));
  // A table that staff keep through the term also has the times of earlier uploads.
  const used = own.flatMap((other) => (isSame(other) ? [] : [other.submittedAt, noteFor(other)?.at]));
  const unused = found.given.filter((at) => !used.includes(at));
  // Canvas calls an upload late or not by today's due date.
  const isSilent = unused.length === 0 && old?.isLate === found.upload.isLate;
  const earlierNotes = notes.filter(
    (one) => one.key === found.key || one === old || (earlier !== undefined && one === noteFor(earlier)),
  );
  const decided = isSilent ? old : decideTime(book, lab, found.upload, found.author, unused, earlierNotes);
  // Work that replaces a late submission is late too, so no one is asked whether it was on time.
  const followsLateWork =
    found.upload.platform === 'Folder' &&
    row === undefined &&
    decided.isTimeAssumed &&
    own.some(({ submittedAt = '' }) => Date.parse(submittedAt) > Date.parse(decided.at ?? ''));
  const ownTime = followsLateWork ? NO_TIME : decided;
  const time =
    earlier?.submittedAt === undefined || noteFor(earlier)?.isTimeAssumed
      ? ownTime
      : { times: decided.times, at: earlier.submittedAt, isTimeAssumed: false };
  const isProvisional =
    old !== undefined &&
    old.at === row?.submittedAt &&
    (old.isTimeAssumed || old.isDraft || isContradicted(book, lab, old.at));
  const isFixed = row?.submittedAt !== undefined && !(isProvisional && !isSilent);

  const name = `uploads/${lab}/${owner}/${found.hash.slice(0, 12)}`;
  const sequence = row?.sequence ?? Math.max(-1, ...rows.map((one) => one.sequence)) + 1;
  const repository =
    row?.repository ?? (rows.some((one) => one.repository === name) ? `${name}-${sequence}` : name);
  const submittedAt = isFixed ? row.submittedAt : time.at;
  const kept = isFixed
    ? { times: time.times, at: old?.at, isTimeAssumed: old?.isTimeAssumed ?? false }
    : time;
  return {
    found,
    note: noteOf(lab, found, repository, kept, old, row !== undefined),
    line: {
      lab,
      owner,
      repository,
      commit: '',
      submittedAt,
      timeSource: submittedAt ? 'staff' : 'none',
      sequence,
    },
  };
}

const OTHER_ARCHIVE_EXTENSION = /\.(7z|rar|zipx|tar|(?<!\.tar\.)gz|t?bz2?|t?xz|zst)$/i;

function noteOf(
  lab: string,
  { key, uploader, problem, upload, author }: Found,
  repository: string,
  { times, at, isTimeAssumed }: Pick<UploadNote, 'times' | 'at' | 'isTimeAssumed'>,
  old: UploadNote | undefined,
  isKnown: boolean,
): UploadNote {
  const { logins, unassigned, rows } = author;
  // Without the worksheet, nothing new is known about a draft.
  const isDraft = rows.length === 0 ? (old?.isDraft ?? false) : rows.some((row) => row.isDraft);
  const lastFile = upload.files.find(({ fileId }) => Number(fileId) === lastFileId(upload));
  // An archive in an upload that was accepted with it is no new fact, and must not reopen a grade.
  const packed = upload.files
    .filter(({ file }) => OTHER_ARCHIVE_EXTENSION.test(file))
    .map(({ file }) => `${file} can't be unpacked (only .zip and .tar.gz can)`)
    .filter((text) => !isKnown || old?.problem?.includes(text));
  return {
    lab,
    repository,
    key,
    uploader,
    authors: [...logins],
    unassigned,
    times,
    at,
    isTimeAssumed,
    fileId: lastFileId(upload),
    canvas: lastFile && { userId: upload.id, file: lastFile.file, hasOwnName: author.hasOwnName },
    isLate: upload.isLate,
    isDraft,
    problem:
      packed
        .sort()
        .concat(problem ?? [])
        .join('; ') || undefined,
  };
}
