/** What a download adds to the private folder. An upload that is known adds nothing. */

import { type Book, isNoteOf, type OwnerWork, type UploadNote } from '../../term/gradebook/gradebook.ts';
import type { SubmissionLine } from '../../term/grading/submissions-file.ts';
import { isContradicted } from './cases/worksheet-clock.ts';
import type { Found } from './found.ts';
import { hasSameBytes, isEarlierReading, knownRow, lastFileId } from './known-upload.ts';
import { decideTime, isBefore, type Sighting, type Time } from './times.ts';

export interface Planned {
  readonly found: Found;
  readonly note: UploadNote;
  /** Its row, with the time that the row will have. Undefined if it has no owner. */
  readonly line: SubmissionLine | undefined;
  /** It has no time, but a person can say that it was on time. */
  readonly mayBeOnTime?: boolean | undefined;
}

/** What staff have said about a download. */
export interface Said {
  readonly hash: string;
  /** When it was made. */
  readonly at: string | undefined;
  /** The keys of the uploads that were on time. */
  readonly vouched: readonly string[];
}

export function plan(
  book: Book,
  lab: string,
  all: readonly Found[],
  notes: readonly UploadNote[],
  said: Said,
): Planned[] {
  const planned: Planned[] = [];
  const order = ({ uploader, hash, key }: Found): string => `${uploader} ${hash} ${key}`;
  for (const found of all.toSorted((a, b) => (order(a) < order(b) ? -1 : 1))) {
    const { work } = found.author;
    if (work === undefined) {
      const repository = `uploads/${lab}/_unassigned/${found.key}`;
      const old = notes.find((one) => one.repository === repository);
      const seen = firstSeen(book, said, [old]);
      const time = decideTime(book, lab, found, {
        ...seen,
        hash: said.hash,
        given: found.given,
        isVouched: false,
      });
      const isKept = old !== undefined && found.given.length === 0;
      planned.push({
        found,
        note: noteOf(lab, found, repository, { ...(isKept ? old : time), ...seen }, old),
        line: undefined,
      });
      continue;
    }
    const added = planned.flatMap(({ line }) => (line?.owner === work.owner ? [line] : []));
    const rows = new Map([...book.rowsOf(lab, work.owner), ...added].map((row) => [row.repository, row]));
    const known = [...planned.map(({ note }) => note), ...notes];
    planned.push(planOwned(book, work, found, [...rows.values()], known, said));
  }
  return planned;
}

function planOwned(
  book: Book,
  { lab, owner }: OwnerWork,
  found: Found,
  rows: readonly SubmissionLine[],
  notes: readonly UploadNote[],
  said: Said,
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
  const withoutOwner = notes.filter((one) => one.key === found.key && one.unassigned !== undefined);
  // A draft is submitted after it has arrived.
  const seen = firstSeen(book, said, old?.isDraft ? [] : [old, earlier && noteFor(earlier), ...withoutOwner]);
  const hadTime = old !== undefined && (old.at !== undefined || old.times.length > 0);
  const hasLostTime = old?.isTimeAssumed && old.at === old.seenAt && old.at !== seen.seenAt;
  // Canvas calls an upload late or not by today's due date.
  const isSilent = unused.length === 0 && hadTime && !hasLostTime && old.isLate === found.upload.isLate;
  const isVouched = said.vouched.includes(found.key);
  const decided: Time = isSilent
    ? old
    : decideTime(book, lab, found, { ...seen, hash: said.hash, given: unused, isVouched });
  const time =
    earlier?.submittedAt === undefined || noteFor(earlier)?.isTimeAssumed
      ? decided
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
    note: noteOf(lab, found, repository, { ...kept, ...seen }, old),
    mayBeOnTime: submittedAt === undefined && decided.mayBeOnTime,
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

/** The earliest download that had an upload. A new time of that download replaces the old one. */
function firstSeen({ now }: Book, { hash, at }: Said, notes: readonly (UploadNote | undefined)[]): Sighting {
  const known = notes.flatMap((note) => {
    const { seenIn, seenAt, collectedAt } = note ?? {};
    if (seenIn === undefined || seenAt === undefined || collectedAt === undefined) return [];
    return { seenIn, seenAt: seenIn === hash && at !== undefined ? collectedAt : seenAt, collectedAt };
  });
  const current = { seenIn: hash, seenAt: at ?? now, collectedAt: known[0]?.collectedAt ?? now };
  return [...known, current].reduce((first, one) => (isBefore(one.seenAt, first.seenAt) ? one : first));
}

function noteOf(
  lab: string,
  { key, uploader, problem, upload, author }: Found,
  repository: string,
  { times, at, isTimeAssumed, seenIn, seenAt, collectedAt }: Time & Sighting,
  old: UploadNote | undefined,
): UploadNote {
  const { logins, unassigned, rows } = author;
  // Without the worksheet, nothing new is known about a draft.
  const isDraft = rows.length === 0 ? (old?.isDraft ?? false) : rows.some((row) => row.isDraft);
  const lastFile = upload.files.find(({ fileId }) => Number(fileId) === lastFileId(upload));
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
    seenIn,
    seenAt,
    collectedAt,
    fileId: lastFileId(upload),
    canvas: lastFile && { userId: upload.id, file: lastFile.file, hasOwnName: author.hasOwnName },
    isLate: upload.isLate,
    isDraft,
    // An upload that was accepted is no new fact, and must not reopen a grade.
    problem: old !== undefined && old.problem === undefined ? undefined : problem,
  };
}
