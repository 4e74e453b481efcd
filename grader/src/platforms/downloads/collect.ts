import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { courseRoot, type SourceFile } from 'harness/runtime';
import { readLabOf } from '../../course/catalogue.ts';
import type { DatedCourse } from '../../course/policy/course.ts';
import { labNumber } from '../../course/policy/lab-id.ts';
import { sha256 } from '../../files/hash.ts';
import { writeFolder } from '../../files/staging.ts';
import { writeTree } from '../../files/write.ts';
import { formatCount, plainText } from '../../plain-text.ts';
import { keepStarterCode, starterHistory } from '../../submissions/starter-history.ts';
import {
  type Book,
  changeFolder,
  deletePath,
  hasRepository,
  isNoteOf,
  openBook,
  readUploads,
  recordSeen,
  type UploadNote,
  writeUploads,
} from '../../term/gradebook/gradebook.ts';
import type { Ask } from '../../term/grading/replaced-checks.ts';
import { addLines } from '../../term/grading/submissions-file.ts';
import { someNames } from '../../term/status/next-step.ts';
import { UsageError } from '../../usage-error.ts';
import { type OpenDownload, openDownload } from './archive.ts';
import { Authors, prefixOf } from './authors.ts';
import { isCorrectedTo } from './cases/worksheet-clock.ts';
import { type ContentsOf, hashOf, ownPathsIn, withContents } from './contents.ts';
import { coverageOf } from './coverage.ts';
import type { Found } from './found.ts';
import { type Layout, type Upload, uploadsIn } from './layout.ts';
import { isSortedByOwner, plainLayout, requireFilesOfLab } from './plain-folder.ts';
import { type Planned, plan } from './plan.ts';
import { askingIfPunctual, requirePunctual, requireTimesOfLab } from './punctual.ts';
import { requireAuthors } from './refusals.ts';
import { seenInDownload } from './seen.ts';
import { readSheet } from './sheet.ts';
import { statusesAfter } from './statuses.ts';
import { givenTimes } from './times.ts';

export interface Download {
  /** A zip file or a folder. */
  readonly from: string;
  /** Moodle's grading worksheet, or a table with `login` and `submittedAt`. */
  readonly times?: string | undefined;
}

/**
 * Copies the work in a plain folder, or in a download of Canvas or Moodle, into the private folder, and adds it to `submissions.csv`. What is in doubt is
 * noted in `uploads.json`, and holds students back. Throws `UsageError` and writes nothing if the download or the times can't be read.
 */
export async function collectDownload(
  folder: string,
  course: DatedCourse,
  labs: readonly number[],
  { from, times }: Download,
  ask: Ask,
): Promise<void> {
  if (labs.length !== 1) throw new UsageError('A download has one assignment. Name one lab with --from.');
  const lab = `lab${labs[0]}`;
  const download = await openDownload(from);
  const sheet = readSheet(times, lab);
  const known = new Authors(openBook(folder, course, { withChoices: false }), lab, sheet);
  const { uploads, others } = layoutOf(from, download, known);
  const isPlain = uploads.every(({ platform }) => platform === 'Folder');
  const record = (contentsOf: ContentsOf, punctual: readonly string[]): void => {
    const book = openBook(folder, course, { withChoices: false });
    const authors = new Authors(book, lab, sheet);
    const built = readLabOf(course, labNumber(lab));
    const found = examine(book, authors, contentsOf, uploads, starterHistory(built, folder));
    const old = readUploads(folder);
    const { statuses = [] } = old;
    const notes = old.uploads.filter((one) => one.lab === lab);
    const planned = plan(
      book,
      lab,
      found.filter(({ isStarterCode }) => !isStarterCode),
      notes,
    );
    if (isPlain) {
      requireFilesOfLab(from, built, found);
      if (sheet.every((row) => !row.namesLab)) requireTimesOfLab(lab, planned, old.uploads);
      requirePunctual(book, lab, planned, notes, punctual);
    }
    const replaced = notes.filter((one) => isReplaced(book, one, planned));
    const recipients = authors.recipients(found);
    // An earlier download may have matched a name that is in doubt now.
    const prefixes = new Set([...recipients.map(({ prefix }) => prefix), ...uploads.map(prefixOf)]);
    // The table is the only thing that can be refused, so it comes first.
    addLines(
      folder,
      planned.flatMap(({ line }) => line ?? []),
    );
    recordSeen(folder, [{ lab, what: 'download' }]);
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
    keepStarterCode(courseRoot(), built, folder);
    const { covered, cause } = coverageOf(book, lab, { sheet, authors, found }, notes);
    recordSeen(folder, seenInDownload(book, lab, from, { found, covered }, notes));
    for (const { author, upload } of found.filter((one) => one.isStarterCode))
      console.log(
        plainText(
          `${author.work?.owner ?? upload.name}: the upload has only our starter code, so it is no submission`,
        ),
      );
    const after = openBook(folder, course, { withChoices: false });
    for (const one of planned) for (const line of remarksOn(after, one, times)) console.log(plainText(line));
    for (const { source, owner } of isPlain ? [] : authors.unusedRows())
      console.log(plainText(`${source} is not used: "${owner}" is not a student or group of ${lab}`));
    const count = planned.filter(({ line }) => line !== undefined).length;
    const source = isPlain ? from : `the download of ${uploads[0]?.platform}`;
    console.log(plainText(`${lab}: ${formatCount(count, 'submission')} in ${source}`));
    const absent = covered.filter(({ owner }) => after.rowsOf(lab, owner).length === 0);
    if (isPlain && absent.length > 0)
      console.log(plainText(`No submission from ${someNames(absent.map(({ owner }) => owner))}.`));
    const leftOut = book.work.filter(
      (work) => work.lab === lab && !covered.includes(work) && !hasRepository(book, work),
    );
    if (leftOut.length > 0)
      console.log(plainText(`It doesn't cover ${someNames(leftOut.map(({ owner }) => owner))}: ${cause}.`));
  };
  await withContents(download, uploads, (contentsOf) =>
    askingIfPunctual(ask, (punctual) => changeFolder(folder, () => record(contentsOf, punctual))),
  );
  if (times === undefined && uploads.some(({ platform }) => platform === 'Canvas'))
    console.log(
      "Canvas gives no times. Work that it doesn't call late counts as on time, so its due date must be the lab's deadline.",
    );
  if (sheet.some(({ id }) => id !== ''))
    console.log(
      `The worksheet's times are read in ${course.timeZone}, so your Moodle profile must have this time zone.`,
    );
  for (const path of others) console.log(plainText(`Not part of a submission: ${path}`));
}

/** A download of Canvas or Moodle may be inside a folder with any name, so their file names come first. */
function layoutOf(from: string, download: OpenDownload, authors: Authors): Layout {
  const layout = uploadsIn(download.entries, (one) => authors.fit(one));
  // In a plain folder, a student's own file can have such a name.
  const isSorted = (): boolean =>
    [download.entries.map(({ path }) => path), layout.others].every((paths) =>
      isSortedByOwner(paths, authors),
    );
  const isOfPlatform =
    layout.uploads.some((one) => one.platform === 'Moodle' || authors.fit(one) > 0) && !isSorted();
  const plain = isOfPlatform ? undefined : plainLayout(from, download, authors);
  if (plain === undefined) requireAuthors(from, layout, (name) => authors.isKnown(name));
  return plain ?? layout;
}

/** Keeps no files, so that only one upload is in memory at a time. Throws `UsageError` for invalid times. */
function examine(
  book: Book,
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
      given: givenTimes(book, author, errors),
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

/** A note is replaced by a new one for its folder, or because the owner of its upload is known now. */
function isReplaced(book: Book, old: UploadNote, planned: readonly Planned[]): boolean {
  if (planned.some(({ note }) => note.repository === old.repository)) return true;
  return (
    old.unassigned !== undefined && planned.some(({ note }) => note.key === old.key) && !hasRow(book, old)
  );
}

function hasRow({ work, rowsOf }: Book, note: UploadNote): boolean {
  return work.some(
    ({ lab, owner }) => lab === note.lab && rowsOf(lab, owner).some((row) => isNoteOf(note, row)),
  );
}

function remarksOn(book: Book, { found, note, line }: Planned, times: string | undefined): string[] {
  if (line === undefined) {
    if (hasRow(book, note)) return [];
    const { platform, name, id } = found.upload;
    const { reason = 'unknown', candidates = [] } = note.unassigned ?? {};
    const remedy =
      platform === 'Canvas'
        ? `add the canvasId ${id} to their row in roster.csv`
        : `${times === undefined ? 'add --times with the grading worksheet, or ' : ''}correct their name and address in roster.csv`;
    const why = {
      unknown: `is not in the roster; if this is a student, ${remedy}, and collect again`,
      ambiguous: `may be ${candidates.join(' or ')}, but that is not certain; ${remedy}, and collect again`,
      shared: `has the members ${candidates.join(', ')}, who are not one group in groups.csv`,
      left: 'has left the course',
    }[reason];
    return [`"${name}" ${why}. The upload is kept in ${note.repository}.`];
  }
  const { owner, submittedAt } = line;
  if (submittedAt === undefined && note.times.length === 0)
    return [
      `${owner}: ${times === undefined ? `the ${found.upload.platform === 'Folder' ? 'folder' : 'download'} has no time; add --times` : `${times} has no time for this upload; add it`}, or enter it in submissions.csv`,
    ];
  return submittedAt !== undefined &&
    note.times.length > 0 &&
    !note.times.some((at) => at === submittedAt || isCorrectedTo(book, note.lab, at, submittedAt))
    ? [
        `${owner}: these files keep their time in submissions.csv; change it there if ${note.times.join(' or ')} is right`,
      ]
    : [];
}
