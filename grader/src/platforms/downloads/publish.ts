/** Publishing without GitHub: one HTML file for each student, and the same in the forms that Canvas and Moodle take. */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { listFiles } from '../../files/list.ts';
import { writeOutputFolder } from '../../files/output-folder.ts';
import { formatCount } from '../../plain-text.ts';
import {
  changeFolder,
  hasRepository,
  isFromPlainFolder,
  type LabEntry,
  readUploads,
  type Term,
  type Uploads,
} from '../../term/gradebook/gradebook.ts';
import { groupBy } from '../../term/lookup.ts';
import { noticeOf } from '../../term/status/personal/notices.ts';
import { scoresPage } from '../../term/status/personal/scores-page.ts';
import { recordPublished } from '../../term/status/published.ts';
import { htmlFile } from '../feedback/html-file.tsx';
import { labPages, type Medium, SCORES } from '../feedback/lab-pages.ts';
import { canvasFeedback } from './canvas-feedback.ts';

type Pages = ReadonlyMap<string, string>;

/** The files whose names depend on the term. */
const OUR_NAMES = /^sources\/[^/]+\/|^(students|moodle)\/[^/]+\/.+\.(html|md|svg)$|^canvas(-all)?\.zip$/;

function isSaved(folder: string, pages: Pages): boolean {
  return [...pages].every(
    ([path, text]) => existsSync(join(folder, path)) && readFileSync(join(folder, path), 'utf8') === text,
  );
}

/** Writes the released results of some labs to `feedback/` in the private folder, and prints where they are. */
export function publishToFolder(term: Term, labs: readonly string[]): void {
  const { folder } = term.book;
  const uploads = readUploads(folder);
  for (const lab of term.labs.filter(({ id }) => labs.includes(id))) {
    const out = join(folder, 'feedback', lab.id);
    const owners = lab.owners.filter(({ work }) => !hasRepository(term.book, work));
    // Without `sources/`, the published Markdown is in `students/`.
    const sources = join(out, existsSync(join(out, 'sources')) ? 'sources' : 'students');
    const students = studentPages(term, lab, uploads, sources);
    if (students.size === 0) {
      console.log(`${lab.id} has no released scores to publish.`);
      recordPublished(term, owners);
      continue;
    }
    const { folders, reached } = moodleFolders(term, lab, uploads, students);
    const canvas = canvasFeedback(term, lab, uploads.uploads, students, out);
    const filesIn = (parent: string, all: ReadonlyMap<string, Pages>): [string, string][] =>
      [...all].map(([name, pages]) => [`${parent}/${name}/${lab.id}.html`, htmlFile(lab.id, pages)]);
    const kept = [...students].flatMap(([login, pages]) =>
      [...pages].map(([path, text]): [string, string] => [`sources/${login}/${path}`, text]),
    );
    const changed = [...students].flatMap(([login, pages]) =>
      isSaved(join(sources, login), pages) ? [] : login,
    );
    changeFolder(folder, () =>
      writeOutputFolder(
        out,
        [...kept, ...filesIn('students', students), ...filesIn('moodle', folders), ...(canvas?.zips ?? [])],
        OUR_NAMES,
      ),
    );
    recordPublished(term, owners);
    console.log(
      `${lab.id}: the pages of ${formatCount(students.size, 'student')} are in ${join(out, 'students')}`,
    );
    const own = uploads.uploads.filter((one) => one.lab === lab.id);
    if (own.length === 0) continue;
    if (isFromPlainFolder(uploads, lab.id)) {
      if (changed.length === students.size) console.log('Send each student the file in their subfolder.');
      else if (changed.length === 0) console.log('None of them has changed.');
      else console.log(`Only these have changed, so send them: ${changed.join(', ')}`);
      continue;
    }
    if (canvas !== undefined) console.log(canvas.advice);
    if (folders.size > 0)
      console.log(
        `For Moodle, zip the folders in ${join(out, 'moodle')}, and choose "Upload multiple feedback files in a zip".`,
      );
    const missed = [...students.keys()].filter((login) => !reached.has(login) && !canvas?.reached.has(login));
    if (missed.length === 0) continue;
    const who = missed.length === students.size ? 'all students' : missed.join(', ');
    const why = own.every((one) => one.canvas === undefined)
      ? 'no personal folder in Moodle'
      : lab.work === 'individual'
        ? 'held back, or no file under their own name in Canvas'
        : 'a group reads the same comments';
    const subject = canvas === undefined && folders.size === 0 ? 'No zip has' : 'That zip lacks';
    console.log(`${subject} the personal scores of ${who} (${why}). Send them their file from students/.`);
  }
}

/** By login. Pages that can't be written now, because someone is held back, stay as they were. */
function studentPages(term: Term, lab: LabEntry, { uploads }: Uploads, out: string): Map<string, Pages> {
  const assumed = uploads.filter((one) => one.lab === lab.id && one.isTimeAssumed);
  const students = new Map<string, Pages>();
  for (const owner of lab.owners) {
    const unknownTimes = assumed
      .filter(({ repository }) => owner.work.pushes.some((row) => row.repository === repository))
      .map(({ at = '' }) => Date.parse(at));
    const medium: Medium = { type: 'folder', isTimeKnown: (at) => !unknownTimes.includes(Date.parse(at)) };
    const shared = labPages(term, lab, owner, medium);
    for (const member of owner.members) {
      const own = join(out, member.student.login);
      const old = new Map(listFiles(own).map((path) => [path, readFileSync(join(own, path), 'utf8')]));
      const pages = new Map(shared.size > 0 ? shared : old);
      const scores = scoresPage(term.book, member, { isPublished: old.has(SCORES) }) ?? old.get(SCORES);
      if (scores !== undefined) pages.set(SCORES, scores);
      if (
        pages.has(`${lab.id}.md`) ||
        (pages.size > 0 &&
          member.labs.some(
            (one) => one.work.lab === lab.id && (one.score.released || noticeOf(term.book, one)),
          ))
      )
        students.set(member.student.login, pages);
    }
  }
  return students;
}

/** All members read the folder of a group, so it has no personal page, and no page of an individual lab. `reached` are those who get theirs. */
function moodleFolders(
  { book }: Term,
  lab: LabEntry,
  { recipients }: Uploads,
  students: ReadonlyMap<string, Pages>,
): { readonly folders: Map<string, Pages>; readonly reached: Set<string> } {
  const folders = new Map<string, Pages>();
  const reached = new Set<string>();
  const own = recipients.filter((one) => one.lab === lab.id);
  for (const [prefix, readers] of groupBy(own, (one) => one.prefix)) {
    const logins = readers.flatMap(({ login }) => book.enrollment.byLogin.get(login)?.login ?? []);
    const [login = ''] = logins;
    const pages = new Map(students.get(login));
    const isOneOwner = lab.owners.some(({ work }) => logins.every((one) => work.members.includes(one)));
    const isShared = readers.length > 1 || readers[0].isGroup;
    if (isShared && lab.work === 'individual') continue;
    if (isShared) pages.delete(SCORES);
    else reached.add(login);
    if (isOneOwner && pages.size > 0)
      folders.set(`${prefix.replace(/[/\\]/g, ' ')}_assignsubmission_file`, pages);
  }
  return { folders, reached };
}
