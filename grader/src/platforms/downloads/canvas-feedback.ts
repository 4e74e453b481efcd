/**
 * The zip for Canvas's "Re-Upload Submissions". Canvas takes the first two numbers in a file's name as the ids of a user and of a file
 * in their current submission, and ignores other files. It attaches the file to a comment, which the user's whole group reads.
 *
 * Each file makes a new comment, so `canvas.zip` has only the pages that changed last. If that leaves some out, `canvas-all.zip` has all.
 */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { strToU8, unzipSync, zipSync } from 'fflate';
import type { LabEntry, Term, UploadNote } from '../../term/gradebook/gradebook.ts';
import { groupBy } from '../../term/lookup.ts';
import { loadErrors } from '../../term/status/personal/load-errors.ts';
import { htmlFile } from '../feedback/html-file.tsx';
import { SCORES } from '../feedback/lab-pages.ts';

type Pages = ReadonlyMap<string, string>;
type Files = Record<string, Uint8Array>;

const CHANGED = 'canvas.zip';
const ALL = 'canvas-all.zip';

interface CanvasFeedback {
  readonly zips: readonly (readonly [name: string, bytes: Uint8Array])[];
  /** What staff do with them. */
  readonly advice: string;
  /** The students who get their personal page. */
  readonly reached: ReadonlySet<string>;
}

/** The same pages give the same bytes. */
const FIXED_TIME = { mtime: new Date(2020, 0, 1) };

/** `students` has the pages by login, and `out` the earlier zips. Undefined if none of them can go through Canvas. */
export function canvasFeedback(
  { book }: Term,
  lab: LabEntry,
  uploads: readonly UploadNote[],
  students: ReadonlyMap<string, Pages>,
  out: string,
): CanvasFeedback | undefined {
  const files: Files = {};
  const reached = new Set<string>();
  const current = currentUploads(uploads.filter((one) => one.lab === lab.id && one.canvas !== undefined));
  // If partners are graded individually, the download has their common file once for each of them.
  for (const [fileId, notes] of groupBy(current, (one) => String(one.fileId))) {
    const { canvas } = notes.find(({ authors }) => authors.length > 0) ?? {};
    const logins = notes.flatMap(({ authors }) =>
      authors.map((login) => book.enrollment.byLogin.get(login)?.login ?? login),
    );
    const owner = lab.owners.find(({ work }) => logins.every((one) => work.members.includes(one)));
    if (canvas === undefined || owner === undefined || notes.some(isInDoubt)) continue;
    if (lab.work === 'individual' && !notes.every((one) => hasOneReader(one, canvas.userId))) continue;
    const isHeld = owner.labs.some(({ blockers }) => blockers.length > 0);
    if (isHeld && owner.labs.every((one) => loadErrors(book, one).length === 0)) continue;
    const [login = ''] = logins;
    // During a hold, the lab's page from before would read as the result of the new upload.
    const pages = new Map([...(students.get(login) ?? [])].filter(([path]) => !isHeld || path === SCORES));
    if (lab.work === 'individual') reached.add(login);
    else pages.delete(SCORES);
    if (pages.size === 0) continue;
    const [name, bytes] = attachment(lab.id, pages, canvas.file);
    files[`feedback_${canvas.userId}_${fileId}_${name}`] = bytes;
  }
  return Object.keys(files).length === 0 ? undefined : { ...zipsOf(files, out), reached };
}

function zipsOf(files: Files, out: string): Omit<CanvasFeedback, 'reached'> {
  const last = readZip(join(out, CHANGED));
  const earlier = { ...readZip(join(out, ALL)), ...last };
  const all = Object.entries(files);
  const changed = all.filter(
    ([name, bytes]) => Buffer.compare(bytes, earlier[name] ?? Buffer.alloc(0)) !== 0,
  );
  // Staff may not have uploaded the last zip yet, so it stays until a page changes.
  const next = changed.length > 0 ? changed : all.filter(([name]) => name in last);
  const zip = [CHANGED, zipSync(Object.fromEntries(next), FIXED_TIME)] as const;
  const advice =
    changed.length > 0
      ? `In Canvas's assignment, choose "Re-Upload Submissions" with ${join(out, CHANGED)}`
      : `${join(out, CHANGED)} has no new pages. Upload it only if you haven't yet.`;
  if (next.length === all.length) return { zips: [zip], advice };
  return {
    zips: [zip, [ALL, zipSync(files, FIXED_TIME)]],
    advice: `${advice}\nIt has only the pages that changed. If you skipped an earlier zip, upload ${ALL} instead.`,
  };
}

function readZip(path: string): Files {
  try {
    return unzipSync(readFileSync(path));
  } catch {
    // If it is missing or damaged, its pages count as new.
    return {};
  }
}

/** A group assignment lists the file under the group's name, or once for each member. */
function hasOneReader({ canvas }: UploadNote, userId: string): boolean {
  return canvas?.userId === userId && canvas.hasOwnName === true;
}

function isInDoubt({ unassigned }: UploadNote): boolean {
  return unassigned !== undefined && unassigned.reason !== 'left';
}

/** Later files have higher ids. Canvas can list a group under another member in each download. */
function currentUploads(notes: readonly UploadNote[]): UploadNote[] {
  const replaces = (later: UploadNote, old: UploadNote): boolean =>
    (later.fileId ?? 0) > (old.fileId ?? 0) &&
    (later.canvas?.userId === old.canvas?.userId ||
      (old.authors.length > 0 && later.authors.join() === old.authors.join()));
  return notes.filter((old) => !notes.some((later) => replaces(later, old)));
}

/** Canvas gives the attachment the name of the student's own file, so it has to open under that name. */
function attachment(lab: string, pages: Pages, shownAs: string): readonly [name: string, bytes: Uint8Array] {
  const [name, html] = [`${lab}.html`, htmlFile(lab, pages)];
  // The outer zip compresses it.
  if (/\.zip$/i.test(shownAs))
    return [`${lab}.zip`, zipSync({ [name]: strToU8(html) }, { ...FIXED_TIME, level: 0 })];
  return [
    name,
    strToU8(
      `<!-- This is your feedback. Rename this file to ${name}, and open it in a browser. -->\n${html}`,
    ),
  ];
}
