/** Recognizes an upload that has been collected before, even if its files are named or packed differently now. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { sha256 } from '../../files/hash.ts';
import { listFiles } from '../../files/list.ts';
import { type Book, isUpload, type UploadNote } from '../../term/gradebook/gradebook.ts';
import type { SubmissionLine } from '../../term/grading/submissions-file.ts';
import { hashOfFolder } from './contents.ts';
import type { Found } from './found.ts';
import type { Upload } from './layout.ts';

/** The row that an upload has already. Going back to earlier files is a new submission, but an old download is not. */
export function knownRow(
  book: Book,
  found: Found,
  own: readonly SubmissionLine[],
  noteFor: (row: SubmissionLine) => UploadNote | undefined,
): SubmissionLine | undefined {
  const { hash, key, given, upload } = found;
  const same = own.filter((row) => {
    if (row.repository.includes(`/${hash.slice(0, 12)}`)) return true;
    if ([isFlatCopy, isRecodedCopy, isRepackedCopy].some((isCopy) => isCopy(book, found, row))) return true;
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
export function hasSameBytes(book: Book, { files }: Found, row: SubmissionLine): boolean {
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

/** Whether a row has the files of a plain folder's upload, from before staff zipped or unpacked them. */
function isRepackedCopy(book: Book, { upload, files }: Found, row: SubmissionLine): boolean {
  return (
    upload.platform === 'Folder' && files.length > 0 && unwrapped(filesOf(book, row)) === unwrapped(files)
  );
}

/** Lists files without the folders around all of them. One that names a lab stays, because it decides what is graded. */
function unwrapped(files: Found['files']): string {
  const [top] = /^[^/]*\//.exec(files[0]?.path ?? '') ?? [];
  return top !== undefined && !/lab\D?\d/i.test(top) && files.every(({ path }) => path.startsWith(top))
    ? unwrapped(files.map(({ path, hash }) => ({ path: path.slice(top.length), hash })))
    : String(files.map(({ path, hash }) => `${path} ${hash}`).sort());
}

/** Whether a row has this very upload, from a version that restored fewer names or unpacked fewer archives. */
export function isEarlierReading(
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

export function lastFileId({ files }: Upload): number | undefined {
  return files.reduce((max, { fileId }) => Math.max(max, Number(fileId)), 0) || undefined;
}
