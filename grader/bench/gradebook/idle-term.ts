/**
 * A program that turns a synthetic term into one with nothing left to do: all labs are collected, released and published, and still
 * accept work. It is bundled with the sources of the checkout that is measured, so the folder has that checkout's formats and hashes.
 * Its arguments are the private folder and the heads of each repository. It prints the repositories in the order of their ids.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readLab } from '../../src/course/catalogue.ts';
import { checksHash } from '../../src/course/checks-hash.ts';
import type { DatedCourse } from '../../src/course/policy/course.ts';
import { labNumber } from '../../src/course/policy/lab-id.ts';
import { formatJson } from '../../src/files/json.ts';
import { listFiles } from '../../src/files/list.ts';
import { now } from '../../src/files/times.ts';
import type { Repository } from '../../src/platforms/github/client.ts';
import { parseHeads, storeHeads } from '../../src/platforms/github/heads.ts';
import { connect, findOrganization } from '../../src/platforms/github/organization.ts';
import { clonePath } from '../../src/platforms/github/pushes.ts';
import { stampOf } from '../../src/platforms/github/unchanged.ts';
import { addPlatformRules } from '../../src/platforms/rules.ts';
import {
  changeFolder,
  openBook,
  readBook,
  readPolicy,
  recordSeen,
  release,
  storeCollected,
  termOf,
} from '../../src/term/gradebook/gradebook.ts';
import { recordPublished } from '../../src/term/status/published.ts';

addPlatformRules();

const [folder = '', heads = ''] = process.argv.slice(2);

// biome-ignore lint/suspicious/noExplicitAny: the files have the formats of any version.
function editJson(path: string, edit: (data: any) => void): void {
  const data = JSON.parse(readFileSync(join(folder, path), 'utf8'));
  edit(data);
  writeFileSync(join(folder, path), formatJson(data));
}

/** The best submission counts, so that nothing needs a decision. */
function keepOpen(): DatedCourse {
  const lastDay = `${new Date().getFullYear() + 1}-04-22T23:59`;
  editJson('course.json', (data) => Object.assign(data, { counts: 'best', lastDay, oralExam: undefined }));
  for (const path of listFiles(join(folder, 'results')).filter((one) => one.endsWith('.json')))
    editJson(join('results', path), ({ grading, lab }) => {
      grading.hashes.checks = checksHash(readLab(labNumber(lab.id)));
    });
  const { course } = readPolicy(folder);
  const seeds = Object.fromEntries(course.labs.map(({ id }) => [id, [2, 3]]));
  writeFileSync(join(folder, 'seeds.json'), formatJson(seeds));
  return course;
}

/** Writes what `collect` leaves behind, without fetching. Returns the repositories with their members. */
function markCollected(course: DatedCourse): { name: string; members: readonly string[] }[] {
  const { organization: org, names } = findOrganization(folder, { org: 'course' });
  const { students, work } = openBook(folder, course);
  const all = work.map(({ lab, owner, members }, id) => ({
    lab,
    owner,
    members,
    repository: { id, name: `${lab}-${owner}`, default_branch: 'main' } as Repository,
  }));
  storeCollected(folder, {
    accounts: students.map(({ login, studentId, email }, id) => ({ login, studentId, email, id })),
    searches: all.map((one) => {
      const authors = one.members.toSorted();
      return { ...one, names, authors, members: authors.map((login) => ({ login })), findings: [] };
    }),
  });
  const common = { ...connect({ GITHUB_TOKEN: 'unused' }), org, book: openBook(folder, course) };
  const snapshot = { heads: parseHeads(heads), pushes: [] };
  recordSeen(
    folder,
    all.map((one) => {
      const lab = readLab(labNumber(one.lab));
      storeHeads(join(folder, clonePath(lab, one.owner)), heads);
      const located = { ...one, name: one.repository.name, labs: [one.lab], isTaken: false, others: [] };
      const hash = stampOf({ ...common, lab }, located, snapshot);
      return { lab: one.lab, what: 'github', owner: one.owner, at: now(), hash };
    }),
  );
  return all.map(({ repository: { name }, members }) => ({ name, members }));
}

function markPublished(course: DatedCourse): void {
  for (const { id: lab } of course.labs)
    release(openBook(folder, course), { lab, by: 'TA', at: now(), reveal: false });
  const term = termOf(readBook(folder, course));
  recordPublished(
    term,
    term.labs.flatMap(({ owners }) => owners),
  );
}

const course = keepOpen();
console.log(JSON.stringify(changeFolder(folder, () => markCollected(course))));
changeFolder(folder, () => markPublished(course));
