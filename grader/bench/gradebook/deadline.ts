import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { toolRoot } from 'harness/runtime';
import { readLab } from '../../src/course/catalogue.ts';
import { checksHash } from '../../src/course/checks-hash.ts';
import type { DatedCourse } from '../../src/course/policy/course.ts';
import { labNumber } from '../../src/course/policy/lab-id.ts';
import { formatJson } from '../../src/files/json.ts';
import { listFiles } from '../../src/files/list.ts';
import { now } from '../../src/files/times.ts';
import { writeTree } from '../../src/files/write.ts';
import { findAccounts } from '../../src/platforms/github/accounts.ts';
import { parseHeads, storeHeads } from '../../src/platforms/github/heads.ts';
import { connect, findOrganization } from '../../src/platforms/github/organization.ts';
import { clonePath } from '../../src/platforms/github/pushes.ts';
import { stampOf } from '../../src/platforms/github/unchanged.ts';
import { release } from '../../src/term/gradebook/actions/release.ts';
import { openBook, readBook } from '../../src/term/gradebook/book/book.ts';
import { changeFolder } from '../../src/term/gradebook/tables/change.ts';
import { storeCollected } from '../../src/term/gradebook/tables/collected.ts';
import { readPolicy } from '../../src/term/gradebook/tables/policy.ts';
import { recordSeen } from '../../src/term/gradebook/tables/seen.ts';
import { termOf } from '../../src/term/gradebook/term.ts';
import { recordPublished } from '../../src/term/status/published.ts';
import { measureCommand } from './measure.ts';
import { IdleOrganization } from './organization.ts';
import { syntheticTerm } from './term.ts';

const TURNS = 2;

/** Measures `deadline` with nothing new, in turns with `slip`. All labs are released and published, and still accept work. */
export async function benchDeadline(scratch: string, studentCount: number): Promise<void> {
  const folder = join(scratch, 'private');
  const github = new IdleOrganization(join(scratch, 'github'));
  // The commands inherit these.
  Object.assign(process.env, { GITHUB_API_URL: await github.start(), GITHUB_TOKEN: 'unused' });
  try {
    const course = writeTerm(folder, studentCount);
    const count = changeFolder(folder, () => markCollected(folder, course, github));
    changeFolder(folder, () => markPublished(folder, course));
    const seconds = async (line: string): Promise<number> =>
      (await measureCommand(toolRoot(), [...line.split(' '), '--private', folder])).cpuSeconds;
    const deadline = (): Promise<number> => seconds('deadline --yes --by TA');
    const results = new Set(resultVersions(folder));
    // This run writes the report.
    await deadline();
    github.requestCount = 0;
    let [slip, own, children] = [0, 0, 0];
    for (let turn = 0; turn < TURNS; turn++) {
      // Each day that is left takes time to list.
      slip += await seconds(`slip --student student0 --at ${course.lastDay.slice(0, 4)}-04-16T12:00`);
      const before = childSeconds();
      own += await deadline();
      children += childSeconds() - before;
    }
    const requestCount = github.requestCount / TURNS;
    const requests = TURNS * (await requestSeconds(folder, course));
    const mean = (total: number): string =>
      Number.isNaN(total) ? 'unknown' : `${(total / TURNS).toFixed(2)} s`;
    console.log(`\ndeadline with nothing new, ${count} repositories, mean of ${TURNS} turns`);
    for (const [name, value] of Object.entries({
      'results graded': resultVersions(folder).filter((one) => !results.has(one)).length,
      pushes: github.pushCount(),
      'requests to GitHub': requestCount,
      'CPU time of slip': mean(slip),
      'CPU time of deadline': mean(own),
      '  ratio to slip': (own / slip).toFixed(2),
      '  requests alone, both sides': mean(requests),
      '  ratio without them': ((own - requests) / slip).toFixed(2),
      'CPU time of git, both sides': mean(children - own),
    }))
      console.log(name.padEnd(29) + String(value).padStart(13));
  } finally {
    github.stop();
  }
}

/** The best submission counts, so that nothing needs a decision. */
function writeTerm(folder: string, studentCount: number): DatedCourse {
  for (const [path, text] of syntheticTerm(studentCount)) {
    const data = path.endsWith('.json') ? JSON.parse(text) : undefined;
    if (path === 'course.json')
      Object.assign(data, {
        counts: 'best',
        lastDay: `${new Date().getFullYear() + 1}-04-22T23:59`,
        oralExam: undefined,
      });
    else if (data !== undefined) data.grading.hashes.checks = checksHash(readLab(labNumber(data.lab.id)));
    writeTree(folder, [[path, data === undefined ? text : formatJson(data)]]);
  }
  const { course } = readPolicy(folder);
  writeTree(folder, [
    ['seeds.json', formatJson(Object.fromEntries(course.labs.map(({ id }) => [id, [2, 3]])))],
  ]);
  return course;
}

/** Writes what `collect` leaves behind, without fetching. Returns the number of repositories. */
function markCollected(folder: string, course: DatedCourse, github: IdleOrganization): number {
  const { organization: org, names } = findOrganization(folder, { org: 'course' });
  const all = openBook(folder, course).work.map(({ lab, owner, members }) => ({
    lab,
    owner,
    members,
    repository: github.add(`${lab}-${owner}`),
  }));
  storeCollected(folder, {
    searches: all.map((one) => {
      const authors = one.members.toSorted();
      return { ...one, names, authors, members: authors.map((login) => ({ login })), findings: [] };
    }),
  });
  const common = { ...connect(), org, book: openBook(folder, course) };
  const snapshot = { heads: parseHeads(github.heads), pushes: [] };
  recordSeen(
    folder,
    all.map((one) => {
      const lab = readLab(labNumber(one.lab));
      storeHeads(join(folder, clonePath(lab, one.owner)), github.heads);
      const located = { ...one, name: one.repository.name, labs: [one.lab], isTaken: false, others: [] };
      return {
        lab: one.lab,
        what: 'github',
        owner: one.owner,
        at: now(),
        hash: stampOf({ ...common, lab }, located, snapshot),
      };
    }),
  );
  return all.length;
}

function markPublished(folder: string, course: DatedCourse): void {
  for (const { id: lab } of course.labs)
    release(openBook(folder, course), { lab, by: 'TA', at: now(), reveal: false });
  const term = termOf(readBook(folder, course));
  recordPublished(
    term,
    term.labs.flatMap(({ owners }) => owners),
  );
}

/** The processor time of the same requests from this process, which also answers them. */
async function requestSeconds(folder: string, course: DatedCourse): Promise<number> {
  const [{ github }, book] = [connect(), openBook(folder, course)];
  const before = process.cpuUsage();
  await github.repositories('course');
  await findAccounts(github, book);
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e6;
}

function resultVersions(folder: string): string[] {
  const results = join(folder, 'results');
  return listFiles(results).map((path) => `${path} ${statSync(join(results, path)).mtimeMs}`);
}

/** The processor time of all descendants that have ended. Only Linux has it. */
function childSeconds(): number {
  if (!existsSync('/proc/self/stat')) return Number.NaN;
  const [user, system] = readFileSync('/proc/self/stat', 'utf8').replace(/.*\) /, '').split(' ').slice(13);
  return (Number(user) + Number(system)) / 100;
}
