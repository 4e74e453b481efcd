/** Copies each attempt in Canvas into the private folder, with Canvas's own time. A collected attempt is never fetched or changed again. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { SourceFile } from 'harness/runtime';
import { type Lab, readLabOf } from '../../../course/catalogue.ts';
import { hashJson } from '../../../course/checks-hash.ts';
import { labNumber } from '../../../course/policy/lab-id.ts';
import { writeFolder } from '../../../files/staging.ts';
import { toUtc } from '../../../files/times.ts';
import { writeTree } from '../../../files/write.ts';
import { ArchiveError, archiveOf } from '../../../files/zip.ts';
import { plainText } from '../../../plain-text.ts';
import { keepStarterCode, starterHistory } from '../../../submissions/starter-history.ts';
import {
  type Book,
  changeFolder,
  isNoteOf,
  type OwnerWork,
  readUploads,
  recordSeen,
  type Seen,
  type UploadNote,
  writeUploads,
} from '../../../term/gradebook/gradebook.ts';
import type { SubmissionLine } from '../../../term/grading/submissions-file.ts';
import { addLines } from '../../../term/grading/submissions-file.ts';
import { groupBy, indexOf, once } from '../../../term/lookup.ts';
import { isOnGitHub } from '../../../term/status/personal/home.ts';
import { type Contents, ownPathsIn, readContents } from '../../downloads/contents.ts';
import type { Attachment, Attempt, Canvas, Submission } from '../api/client.ts';
import { CanvasOutage, CanvasRefusal } from '../api/requests.ts';

/** An attempt, with the students who have it. Canvas gives a copy to each member of a group. */
interface Shared extends Pick<Attempt, 'attachments' | 'late'> {
  readonly key: string;
  readonly at: string;
  /** Attempts with the same one follow each other. Others compete. */
  readonly uploader: string;
  readonly authors: readonly string[];
}

interface Collected {
  readonly note: UploadNote;
  readonly line?: SubmissionLine | undefined;
  readonly files?: ReadonlyMap<string, Uint8Array>;
}

/** An interrupted run loses at most this much. */
const BATCH = { attempts: 200, bytes: 64 * 2 ** 20 };
/** After these, it is an outage, and not the fault of single files. */
const MAX_FAILURES = 3;

/** `submissions` are by login, and were listed after the time `at`. Returns the number of attempts. */
export async function collectAttempts(
  canvas: Canvas,
  book: Book,
  lab: string,
  submissions: ReadonlyMap<string, Submission>,
  at: string,
): Promise<number> {
  const { folder, course } = book;
  const attempts = attemptsIn(book, lab, submissions);
  if (attempts.length === 0) return 0;
  const built = readLabOf(course, labNumber(lab));
  const starterCode = once(() => starterHistory(built, folder));
  const attemptsOf = indexOf(attempts, ({ authors }) => authors);
  const notesOf = groupBy(
    readUploads(folder).uploads.filter((one) => one.lab === lab),
    ({ repository }) => book.withOwnerNow({ lab, owner: repository.split('/')[2] ?? '' }).owner.toLowerCase(),
  );
  const seen: Seen[] = [{ lab, what: 'canvas', at }];
  const batch: Collected[] = [];
  let failureCount = 0;
  for (const work of book.work.filter((one) => one.lab === lab)) {
    const notes = notesOf.get(work.owner.toLowerCase()) ?? [];
    const own = [...new Set(attemptsOf(work.members))].sort((a, b) => (a.at < b.at ? -1 : 1));
    let isWhole = work.members.every((login) => submissions.has(login));
    for (const [index, attempt] of own.entries()) {
      if (notes.some((one) => one.attempt === attempt.key)) continue;
      const note = notes.find((one) => isDownloaded(attempt, one, own));
      try {
        batch.push(
          note
            ? withTime(book, work, attempt, note)
            : await fetchAttempt(canvas, book, work, attempt, index, starterCode()),
        );
      } catch (error) {
        const isOfFile =
          error instanceof CanvasRefusal || (error instanceof CanvasOutage && ++failureCount <= MAX_FAILURES);
        if (!isOfFile) {
          store(built, folder, batch, seen);
          throw error;
        }
        console.log(plainText(`${work.owner}, ${lab}: ${error.message}`));
        isWhole = false;
      }
    }
    if (isWhole) seen.push({ lab, what: 'canvas', owner: work.owner, at });
    const bytes = batch.flatMap(({ files = [] }) => [...files]).reduce((sum, [, one]) => sum + one.length, 0);
    // Until the whole lab is seen, the first line holds back those whose work is missing.
    if (batch.length >= BATCH.attempts || bytes >= BATCH.bytes) store(built, folder, batch.splice(0), seen);
  }
  store(built, folder, batch, seen);
  return attempts.length;
}

function attemptsIn(book: Book, lab: string, submissions: ReadonlyMap<string, Submission>): Shared[] {
  const copies = [...submissions].flatMap(([login, { user_id: user, submission_history: history }]) =>
    history.flatMap(({ submitted_at: time, attachments, late, group }) => {
      // For a lab on GitHub, students may submit the link to their repository.
      if (time === null || (attachments.length === 0 && isOnGitHub(book, lab))) return [];
      const files = attachments.map(({ id }) => id).sort();
      const uploader = group?.id ? `group ${group.id}` : login;
      const key = hashJson([lab, toUtc(time), files.length > 0 ? files : (group?.id ?? user)]).slice(0, 12);
      return { key, at: toUtc(time), attachments, late, uploader, login };
    }),
  );
  return [...groupBy(copies, ({ key }) => key).values()].map((same) => ({
    ...same[0],
    authors: same.map(({ login }) => login),
  }));
}

function fileIdOf({ attachments }: Shared): number | undefined {
  return Math.max(0, ...attachments.map(({ id }) => Number(id))) || undefined;
}

/** Whether a download has already brought this attempt. Two attempts can have the same file, and a download doesn't say which it has. */
function isDownloaded(
  attempt: Shared,
  { fileId, attempt: known }: UploadNote,
  all: readonly Shared[],
): boolean {
  return (
    known === undefined && fileId !== undefined && all.find((one) => fileIdOf(one) === fileId) === attempt
  );
}

/** A copy from a download gets Canvas's time, unless staff have given it one. */
function withTime(
  { rowsOf }: Book,
  { lab, owner }: OwnerWork,
  { key, at, uploader }: Shared,
  old: UploadNote,
): Collected {
  const note = { ...old, attempt: key, uploader };
  const row = rowsOf(lab, owner).find((one) => isNoteOf(old, one));
  const isGuess = row?.submittedAt === undefined || (old.isTimeAssumed && old.at === row.submittedAt);
  if (row === undefined || !isGuess) return { note };
  return {
    note: { ...note, at, times: [], isTimeAssumed: false },
    line: { ...row, submittedAt: at, timeSource: 'canvas' },
  };
}

async function fetchAttempt(
  canvas: Canvas,
  book: Book,
  { lab, owner }: OwnerWork,
  attempt: Shared,
  sequence: number,
  starterCode: readonly SourceFile[],
): Promise<Collected> {
  const { key, at, uploader, authors, attachments, late } = attempt;
  const contents = await contentsOf(canvas, attachments);
  const rows = book.rowsOf(lab, owner);
  const row = rows.find((one) => one.repository.endsWith(`/${key}`));
  const repository = row?.repository ?? `uploads/${lab}/${owner}/${key}`;
  const note: UploadNote = {
    ...{ lab, repository, key, attempt: key, uploader, authors: [...authors], fileId: fileIdOf(attempt) },
    ...{ times: [], at, isTimeAssumed: false, isLate: late, isDraft: false },
    problem: attachments.length === 0 ? 'it is a text or a link, and has no file' : contents.problem,
  };
  if (
    note.problem === undefined &&
    contents.files.size > 0 &&
    ownPathsIn(contents, starterCode).length === 0
  ) {
    console.log(plainText(`${owner}, ${lab}: an upload has only our starter code, so it is no submission`));
    return { note: { ...note, problem: ONLY_STARTER_CODE } };
  }
  const line = {
    lab,
    owner,
    repository,
    commit: '',
    submittedAt: at,
    timeSource: 'canvas',
    sequence,
  } as const;
  return { note, line: row ? undefined : line, files: contents.files };
}

/** Such an attempt has a note, but no row. */
export const ONLY_STARTER_CODE = 'it has only the starter code';

/** A file that was deleted or is too large is a problem of the attempt. Any other failure is thrown, so that the next run tries again. */
async function contentsOf(canvas: Canvas, attachments: readonly Attachment[]): Promise<Contents> {
  const failures: unknown[] = [];
  const archive = archiveOf(
    attachments.map((file) => ({
      path: file.display_name,
      size: file.size ?? 0,
      unpack: async () => {
        const bytes = await canvas.download(file).catch((error: unknown) => void failures.push(error));
        if (bytes === undefined) throw new ArchiveError('it was deleted in Canvas');
        return bytes;
      },
    })),
  );
  const files = archive.entries.map((entry) => ({ ...entry, file: entry.path, fileId: '' }));
  const contents = await readContents(archive, { platform: 'Canvas', files });
  if (failures.length > 0) throw failures[0];
  return contents;
}

function store(lab: Lab, folder: string, batch: readonly Collected[], seen: readonly Seen[]): void {
  changeFolder(folder, () => {
    recordSeen(folder, seen);
    if (batch.length === 0) return;
    for (const { note, files } of batch)
      if (files !== undefined && !existsSync(join(folder, note.repository)))
        writeFolder(join(folder, note.repository), (to) => writeTree(to, files));
    addLines(
      folder,
      batch.flatMap(({ line }) => line ?? []),
    );
    const old = readUploads(folder);
    const replaced = new Set(batch.map(({ note }) => note.repository));
    const uploads = [
      ...old.uploads.filter((one) => !replaced.has(one.repository)),
      ...batch.map(({ note }) => note),
    ];
    writeUploads(folder, { ...old, uploads });
    keepStarterCode(lab, folder);
  });
}
