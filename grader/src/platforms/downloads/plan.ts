/** What a download adds to the private folder. An upload that is known adds nothing. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { sha256 } from '../../files/hash.ts';
import { listFiles } from '../../files/list.ts';
import { isContradicted } from '../../term/gradebook/attention/downloads/worksheet-clock.ts';
import type { Book, OwnerWork } from '../../term/gradebook/book/book.ts';
import { isUpload } from '../../term/gradebook/tables/submissions.ts';
import { isNoteOf, type UploadNote } from '../../term/gradebook/tables/uploads.ts';
import type { SubmissionLine } from '../../term/grading/submissions-file.ts';
import type { Author } from './authors.ts';
import { hashOfFolder } from './contents.ts';
import type { Upload } from './layout.ts';
import { decideTime } from './times.ts';

/** An upload with all that the download and `--times` say about it. */
export interface Found extends Pick<UploadNote, 'key' | 'uploader' | 'problem'> {
  readonly upload: Upload;
  readonly author: Author;
  /** Of its files. */
  readonly hash: string;
  readonly files: readonly { readonly path: string; readonly hash: string }[];
  readonly packedHashes: readonly string[];
  readonly given: readonly string[];
  readonly isStarterCode: boolean;
}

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

/** The row that an upload has already. Going back to earlier files is a new submission, but an old download is not. */
function knownRow(
  book: Book,
  found: Found,
  own: readonly SubmissionLine[],
  noteFor: (row: SubmissionLine) => UploadNote | undefined,
): SubmissionLine | undefined {
  const { hash, key, given, upload } = found;
  const same = own.filter((row) => {
    if (row.repository.includes(`/${hash.slice(0, 12)}`)) return true;
    if (isFlatCopy(book, found, row) || isRecodedCopy(book, found, row)) return true;
    const note = noteFor(row);
    return note
      ? note.key === key
      : isUpload(row) && hashOfFolder(join(book.folder, row.repository), upload) === hash;
  });
  // Canvas gives new ids to the files of each upload.
  if (upload.platform === 'Canvas')
    return (
      same.find((row) => (noteFor(row)?.key ?? key) === key) ??
      same.find((row) => noteFor(row)?.fileId === lastFileId(upload) && isRecodedCopy(book, found, row))
    );
  const last = own.at(-1);
  const only = given.length === 1 ? given[0] : undefined;
  const isOld = only !== undefined && only < (last?.submittedAt ?? '');
  const exact = same.find((row) => only !== undefined && [row.submittedAt, noteFor(row)?.at].includes(only));
  return exact ?? same.findLast((row) => row === last || isOld);
}

function filesOf({ folder }: Book, row: SubmissionLine): Found['files'] {
  const root = join(folder, row.repository);
  if (!isUpload(row) || !existsSync(root)) return [];
  return listFiles(root).map((path) => ({ path, hash: sha256(readFileSync(join(root, path))) }));
}

function hasHashes(files: Found['files'], hashes: readonly string[]): boolean {
  return files.length > 0 && String(files.map(({ hash }) => hash).sort()) === String(hashes.toSorted());
}

/** Whether a row has the files of an upload, under any names. */
function hasSameBytes(book: Book, { files }: Found, row: SubmissionLine): boolean {
  return hasHashes(
    filesOf(book, row),
    files.map(({ hash }) => hash),
  );
}

/** Without "Download submissions in folders", Moodle also drops the student's own folders. A renamed file is new work. */
function isFlatCopy(book: Book, { upload, files }: Found, row: SubmissionLine): boolean {
  if (upload.platform !== 'Moodle' || upload.files.some(({ path, file }) => path.endsWith(`/${file}`)))
    return false;
  const stored = filesOf(book, row);
  return (
    hasHashes(
      stored,
      files.map(({ hash }) => hash),
    ) &&
    files.every(({ path, hash }) =>
      stored.some((one) => one.hash === hash && `/${one.path}`.endsWith(`/${path}`)),
    )
  );
}

const NOT_ASCII = /\P{ASCII}+/gu;

/** Whether a row has the files of an upload, with names that may have been read in another encoding. */
function isRecodedCopy(book: Book, { upload, files }: Found, row: SubmissionLine): boolean {
  const listOf = (all: Found['files']): string =>
    String(all.map(({ path, hash }) => `${path.replace(NOT_ASCII, '?')} ${hash}`).sort());
  return (
    files.length > 0 &&
    [...upload.files, ...files].some(({ path }) => path.match(NOT_ASCII)) &&
    listOf(filesOf(book, row)) === listOf(files)
  );
}

/** Whether a row has this very upload, from a version that restored fewer names or unpacked fewer archives. */
function isEarlierReading(
  book: Book,
  found: Found,
  row: SubmissionLine,
  note: UploadNote | undefined,
): boolean {
  const { upload, given, packedHashes } = found;
  if (note === undefined || note.key === found.key) return false;
  const isPacked = (): boolean => hasHashes(filesOf(book, row), packedHashes);
  if (upload.platform === 'Canvas')
    return note.fileId === lastFileId(upload) && (hasSameBytes(book, found, row) || isPacked());
  return given.every((at) => at === note.at) && isPacked() && !hasSameBytes(book, found, row);
}

function lastFileId({ files }: Upload): number | undefined {
  return files.reduce((max, { fileId }) => Math.max(max, Number(fileId)), 0) || undefined;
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
