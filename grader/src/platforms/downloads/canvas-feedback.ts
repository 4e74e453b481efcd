/**
 * The zip for Canvas's "Re-Upload Submissions". Canvas takes the first two numbers in a file's name as the ids of a user and of a file
 * in their current submission, and ignores other files. It attaches the file to a comment, which the user's whole group reads.
 */

import { strToU8, type Zippable, zipSync } from 'fflate';
import type { UploadNote } from '../../term/gradebook/tables/uploads.ts';
import type { LabEntry, Term } from '../../term/gradebook/term.ts';
import { groupBy } from '../../term/lookup.ts';
import { htmlFile } from '../feedback/html-file.tsx';
import { SCORES } from '../feedback/lab-pages.ts';

type Pages = ReadonlyMap<string, string>;

interface CanvasFeedback {
  readonly zip: Uint8Array;
  /** The students who get their personal page. */
  readonly reached: ReadonlySet<string>;
}

/** The same pages give the same bytes. */
const FIXED_TIME = { mtime: new Date(2020, 0, 1) };

/** `students` has the pages by login. Undefined if none of them can go through Canvas. */
export function canvasFeedback(
  { book }: Term,
  lab: LabEntry,
  uploads: readonly UploadNote[],
  students: ReadonlyMap<string, Pages>,
): CanvasFeedback | undefined {
  const files: Zippable = {};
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
    // The page from before would read as the result of the new upload.
    if (owner.labs.some(({ blockers }) => blockers.length > 0)) continue;
    const [login = ''] = logins;
    const pages = new Map(students.get(login));
    if (lab.work === 'individual') reached.add(login);
    else pages.delete(SCORES);
    if (pages.size === 0) continue;
    const [name, bytes] = attachment(lab.id, pages, canvas.file);
    files[`feedback_${canvas.userId}_${fileId}_${name}`] = bytes;
  }
  return Object.keys(files).length === 0 ? undefined : { zip: zipSync(files, FIXED_TIME), reached };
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
