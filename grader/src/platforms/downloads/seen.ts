import { statSync } from 'node:fs';
import { join } from 'node:path';
import { hashJson } from '../../course/checks-hash.ts';
import { listFiles } from '../../files/list.ts';
import { toUtc } from '../../files/times.ts';
import {
  type Book,
  type OwnerWork,
  type Seen,
  seenIn,
  type UploadNote,
} from '../../term/gradebook/gradebook.ts';
import { isMissing } from './coverage.ts';
import type { Found } from './found.ts';

interface Contents {
  readonly found: readonly Found[];
  readonly covered: readonly OwnerWork[];
}

/** Whom a download covers, and up to when it shows their work. `known` has the uploads of the lab's earlier downloads. */
export function seenInDownload(
  book: Book,
  lab: string,
  from: string,
  contents: Contents,
  known: readonly UploadNote[],
): Seen[] {
  const owners = contents.covered.map(({ owner }) => owner).sort();
  const line: Seen = { lab, what: 'covered', at: book.now, hash: hashJson(owners).slice(0, 12) };
  return [line, ...owners.map((owner) => ({ ...line, owner })), ...ageOf(book, lab, from, contents, known)];
}

/**
 * A download doesn't say when it was made, and copying changes the date of a file. So that date is believed only once, and only if the
 * download has an upload that wasn't `known`. It is enough for a release, but not for a final grade.
 */
function ageOf(
  book: Book,
  lab: string,
  from: string,
  { found, covered }: Contents,
  known: readonly UploadNote[],
): Seen[] {
  const keys = found.flatMap(({ key, isStarterCode }) => (isStarterCode ? [] : key)).sort();
  const hash = hashJson(keys).slice(0, 12);
  const same = seenIn(book).lines.filter((line) => line.lab === lab && line.hash === hash);
  const given = same.flatMap((line) => line.at ?? []);
  // A download whose time is recorded as proven stays so.
  const isFileDate = same.every((line) => line.isFileDate) || undefined;
  const isNew = keys.some((key) => !known.some((note) => note.key === key));
  // Staff keep a plain folder up to date, and the dates of its files are the students'.
  const isPlain = found.some(({ upload }) => upload.platform === 'Folder');
  if (given.length === 0 && !isNew && !isPlain) return [];
  const at = isPlain ? book.now : (given.sort()[0] ?? toUtc(Math.min(Date.now(), dateOfDownload(from))));
  // A download that lacks an earlier uploader is a selection, and says nothing about those whom it leaves out.
  const isWhole = !known.some((note) => isMissing(book, note, found));
  return covered
    .filter((work) => isWhole || found.some(({ author }) => author.work === work))
    .map(({ owner }) => ({ lab, what: 'download', owner, at, hash, isFileDate }));
}

/** Unpacking gives a folder today's date, but its files keep theirs. */
export function dateOfDownload(from: string): number {
  const files = statSync(from).isDirectory() ? listFiles(from).map((name) => join(from, name)) : [from];
  return files.reduce((latest, path) => Math.max(latest, statSync(path).mtimeMs), 0);
}
