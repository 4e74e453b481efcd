/** Writes a download into the private folder. Repeating that adds nothing. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { SourceFile } from 'harness/runtime';
import { readLabOf } from '../../course/catalogue.ts';
import { hashJson } from '../../course/checks-hash.ts';
import { labNumber } from '../../course/policy/lab-id.ts';
import { statedPlatforms } from '../../course/rules/platform.ts';
import { sha256 } from '../../files/hash.ts';
import { writeFolder } from '../../files/staging.ts';
import { writeTree } from '../../files/write.ts';
import { plainText } from '../../plain-text.ts';
import { keepStarterCode, starterHistory } from '../../submissions/starter-history.ts';
import type { Seen } from '../../term/gradebook/gradebook.ts';
import {
  type Book,
  deletePath,
  type OwnerWork,
  readUploads,
  recordSeen,
  seenIn,
  type UploadNote,
  writeUploads,
} from '../../term/gradebook/gradebook.ts';
import { addLines } from '../../term/grading/submissions-file.ts';
import { UsageError } from '../../usage-error.ts';
import { type Author, Authors, prefixOf } from './authors.ts';
import { type ContentsOf, hashOf, ownPathsIn } from './contents.ts';
import type { Found } from './found.ts';
import type { Upload } from './layout.ts';
import { ARCHIVE } from './plain-folder.ts';
import { type Planned, plan } from './plan.ts';
import { requireFilesOfLab, requireTimesOfLab } from './refusals.ts';
import { hasRow } from './remarks.ts';
import type { SheetRow } from './sheet.ts';
import { statusesAfter } from './statuses.ts';
import { givenTimes, isBefore } from './times.ts';

interface Given {
  readonly from: string;
  readonly sheet: readonly SheetRow[];
  readonly uploads: readonly Upload[];
  readonly contentsOf: ContentsOf;
  /** When the download was made, if staff have said so. */
  readonly at: string | undefined;
  /** The keys of the uploads that staff say were on time. */
  readonly vouched: readonly string[];
}

export interface Recorded {
  readonly found: readonly Found[];
  readonly planned: readonly Planned[];
  /** Identifies the download. */
  readonly hash: string;
  /** The owners who have work in it, or none according to Moodle's worksheet. */
  readonly covered: readonly string[];
}

/** Call it within `changeFolder`. */
export function store(
  book: Book,
  lab: string,
  { from, sheet, uploads, contentsOf, at, vouched }: Given,
): Recorded {
  const { folder } = book;
  const authors = new Authors(book, lab, sheet);
  const built = readLabOf(book.course, labNumber(lab));
  const found = examine(book, lab, authors, contentsOf, uploads, starterHistory(built, folder));
  const old = readUploads(folder);
  requireFilesOfLab(from, built, found, old.uploads);
  requireTimesOfLab(lab, found, old.uploads);
  const { statuses = [] } = old;
  const notes = old.uploads.filter((one) => one.lab === lab);
  const submitted = found.filter(({ isStarterCode }) => !isStarterCode);
  const hash = hashJson(submitted.map(({ key }) => key).sort()).slice(0, 12);
  const planned = plan(book, lab, submitted, notes, { hash, at, vouched });
  const replaced = notes.filter((one) => isReplaced(book, one, planned));
  const recipients = authors.recipients(found);
  // An earlier download may have matched a name that is in doubt now.
  const prefixes = new Set([...recipients.map(({ prefix }) => prefix), ...uploads.map(prefixOf)]);
  addLines(
    folder,
    planned.flatMap(({ line }) => line ?? []),
  );
  for (const { found: one, note } of planned)
    if (!existsSync(join(folder, note.repository)))
      writeFolder(join(folder, note.repository), (to) => writeTree(to, contentsOf(one.upload).files));
  writeUploads(folder, {
    uploads: [
      ...old.uploads.filter((one) => !replaced.includes(one)),
      ...new Map(planned.map(({ note }) => [note.repository, note])).values(),
    ],
    recipients: [
      ...old.recipients.filter(
        (one) =>
          one.lab !== lab ||
          !(prefixes.has(one.prefix) || recipients.some(({ login }) => login === one.login)),
      ),
      ...recipients,
    ],
    statuses: [
      ...statuses.filter((one) => one.lab !== lab),
      ...statusesAfter(
        book,
        lab,
        { sheet, authors, found },
        statuses.filter((one) => one.lab === lab),
      ),
    ],
  });
  for (const { repository, key } of replaced)
    if (
      repository === `uploads/${lab}/_unassigned/${key}` &&
      /^\w+$/.test(key) &&
      !planned.some(({ note }) => note.repository === repository)
    )
      deletePath(join(folder, repository));
  keepStarterCode(built, folder);

  const idle = new Set(sheet.filter(saysNoWork).flatMap((row) => authors.loginsOf(row)));
  const isIdle = (work: OwnerWork): boolean =>
    work.lab === lab && work.pushes.length === 0 && work.members.every((login) => idle.has(login));
  const covered = [...submitted.flatMap(({ author }) => author.work ?? []), ...book.work.filter(isIdle)].map(
    ({ owner }) => owner,
  );
  recordSeen(folder, sightings(book, { lab, what: 'download', at, hash }, covered));
  return { found, planned, hash, covered };
}

function saysNoWork({ id, time, status = 'No submission' }: SheetRow): boolean {
  return id !== '' && time === '' && /^no submission/i.test(status);
}

/** A new time of a download replaces the old one. Without any, what is known about it stays. */
function sightings(book: Book, download: Seen, covered: readonly string[]): Seen[] {
  const { lab, at, hash } = download;
  const old = seenIn(book).lines.filter(
    (one) => one.lab === lab && one.what === 'download' && one.hash === hash && !one.isFileDate,
  );
  const lines = [{ ...download, at: at ?? book.now }, ...covered.map((owner) => ({ ...download, owner }))];
  if (at === undefined)
    return lines.filter(({ owner = '' }: Seen) => !old.some((one) => one.owner === owner));
  // A person's word that someone had no work is no newer than its download.
  const corrected = old.filter((one) => one.owner !== '' && one.at !== undefined && isBefore(at, one.at));
  return [...corrected.map((one) => ({ ...one, at })), ...lines];
}

/** Keeps no files, so that only one upload is in memory at a time. Throws `UsageError` for invalid times. */
function examine(
  book: Book,
  lab: string,
  authors: Authors,
  contentsOf: ContentsOf,
  uploads: readonly Upload[],
  starterCode: readonly SourceFile[],
): Found[] {
  const errors = new Set<string>();
  const found = uploads.map((upload): Found => {
    const { platform, name, id, files } = upload;
    const author = authors.of(upload);
    const contents = contentsOf(upload);
    const hash = hashOf(contents);
    const ownPaths = ownPathsIn(contents, starterCode);
    const fileIds = files.map(({ fileId }) => fileId).sort();
    return {
      ...{ upload, author, hash, ownPaths, problem: contents.problem },
      key: sha256(JSON.stringify([platform, name, id, fileIds, hash])).slice(0, 12),
      files: [...contents.files].map(([path, bytes]) => ({ path, hash: sha256(Buffer.from(bytes)) })),
      packedHashes: contents.packedHashes,
      uploader: authors.uploaderOf(upload, author),
      isStarterCode: contents.problem === undefined && contents.files.size > 0 && ownPaths.length === 0,
      given: givenTimes(book, lab, author, errors),
      namesLab: book.course.labs.length === 1 || author.rows.every((row) => row.namesLab),
      isPunctual: platform === 'Canvas' && !upload.isLate && isSurelyFromCanvas(book, upload, author),
    };
  });
  if (errors.size > 0) throw new UsageError(plainText(['Nothing was collected:', ...errors].join('\n  ')));
  // A platform has one upload for each student, so neither of two replaces the other.
  const hasTwin = (one: Found): boolean =>
    found.some(
      (other) =>
        other.key !== one.key && other.author.work === one.author.work && other.uploader === one.uploader,
    );
  return found.map((one) =>
    one.author.work !== undefined && hasTwin(one) ? { ...one, uploader: `${one.uploader} ${one.key}` } : one,
  );
}

/** Staff can give an archive in a plain folder a name such as `north_2027_3_12.zip`, which has the form of Canvas's names. */
function isSurelyFromCanvas(
  { course, students }: Book,
  { name, id, files }: Upload,
  { hasOwnName }: Author,
): boolean {
  return (
    statedPlatforms(course)?.includes('Canvas') ||
    students.some(({ canvasId }) => canvasId === id) ||
    (hasOwnName && !/[\p{Lu}\s_]/u.test(name)) ||
    files.some(({ file }) => !ARCHIVE.test(file))
  );
}

/** A note is replaced by a new one for its folder, or because the owner of its upload is known now. */
function isReplaced(book: Book, old: UploadNote, planned: readonly Planned[]): boolean {
  if (planned.some(({ note }) => note.repository === old.repository)) return true;
  return (
    old.unassigned !== undefined && planned.some(({ note }) => note.key === old.key) && !hasRow(book, old)
  );
}
