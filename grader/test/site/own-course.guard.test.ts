import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { toolRoot } from 'harness/runtime';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { readLabSecrets } from '../../src/authoring/handout/secrets.ts';
import { words } from '../../src/authoring/handout/words.ts';
import { createLab } from '../../src/authoring/lab/new-lab.ts';
import { siteTree } from '../../src/authoring/site/site-tree.ts';
import { readSiteSource } from '../../src/authoring/site/source.ts';
import { labTask } from '../../src/authoring/site/tasks.ts';
import { readManifest } from '../../src/course/catalogue.ts';
import { readCourseHere } from '../../src/course/course-here.ts';
import { listFiles } from '../../src/files/list.ts';
import { COURSE_ID_FILE, newCourseIdText } from '../../src/term/gradebook/folder/course-id.ts';
import { folderWith, writeInto } from '../gradebook/folders.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { checksOf, exerciseOf, missingFiles } from './read-site.ts';

const LAB = 'labs/lab12-votes';
const SECRET =
  'if (owed<amount && ledger.debts.has(account)) return ledger.settle(account, owed<<rate, amount<fee);';
let course = '';
let site = '';
const read = (...path: string[]): string => readFileSync(join(...path), 'utf8');
const PROGRAM = join(toolRoot(), 'grader/bin/ds-labs.mjs');
const publish = (...options: string[]) =>
  execa(process.execPath, [PROGRAM, 'handout', '--site', site, ...options], {
    cwd: course,
    reject: false,
    env: { BROWSER: 'none' },
  });

beforeEach(() => {
  course = scratchFolder();
  site = join(scratchFolder(), 'site');
  vi.stubEnv('DS_LABS_COURSE', course);
  writeInto(course, { 'labs/course.json': read(toolRoot(), 'labs/course.json') });
  createLab(course, 'lab12-votes');
  writeInto(course, { 'solutions-private/lab12-votes/solution/a.ts': `export function pay() { ${SECRET} }` });
});

it("has a course's own lab by default, with the lecturer's text and further pages", async () => {
  appendFileSync(join(course, LAB, 'README.md'), '\nRead [my notes](notes.md).\n');
  writeInto(course, { [`${LAB}/notes.md`]: '# Notes' });
  // The compiler in the page has this login too.
  const people = folderWith({ 'roster.csv': 'name,login\nAnnika Alder,es2015\n' });
  const { exitCode, stdout, stderr } = await publish('--private', people);
  expect(exitCode, stderr).toBe(0);
  expect(stdout).toMatch(/site: lab12, \d+ pages/);
  expect(read(site, 'index.html')).toContain(`href="${LAB}/README.html"`);
  expect(read(site, LAB, 'README.html')).toContain('<a href="notes.html">my notes</a>');
  expect(read(site, 'index.html')).toContain('<figure class="playing">');
  expect(missingFiles(site)).toEqual([]);
  expect(listFiles(site).filter((path) => /lab[1-7]\b|\.zip$/.test(path))).toEqual([]);
  const exercise = exerciseOf(site, 'lab12');
  expect(exercise).toMatchObject({ site: { isCourse: true }, starter: [{ path: 'broadcast-node.ts' }] });
  expect(checksOf(site, exercise).course).toEqual(readCourseHere());
  expect(listFiles(join(course, '.lab/starter-code/lab12'))).toHaveLength(1);
});

it('serves a site, also of a lab that the course does not list', async () => {
  writeInto(course, { 'labs/course.json': read(toolRoot(), 'labs/course.json') });
  const running = publish('--lab', '12', '--serve');
  onTestFinished(() => void running.kill());
  let page = '';
  for await (const line of running) {
    const address = /^Serving it at (\S+)$/.exec(line)?.[1];
    if (address === undefined) continue;
    page = await (await fetch(`${address}solve/lab12.html`)).text();
    running.kill('SIGINT');
  }
  expect(page, (await running).stderr).toBe(read(site, 'solve/lab12.html'));
});

it("has the points of the course's stages, and keeps its id when they change", () => {
  const source = () => readSiteSource(course, [12], scratchFolder(), undefined);
  writeInto(course, { [COURSE_ID_FILE]: newCourseIdText() });
  const before = source();
  const rules = JSON.parse(read(course, 'labs/course.json'));
  const ids = before.labs[0].manifest.stages.map(({ id }) => id);
  rules.labs.at(-1).stages = { [ids[0]]: 70, [ids[1]]: 30, [ids[2]]: 0 };
  writeInto(course, { 'labs/course.json': JSON.stringify({ ...rules, title: 'Next year' }) });
  appendFileSync(join(course, LAB, 'README.md'), `\n| points |\n| --- |\n${'| 1 |\n'.repeat(3)}`);
  const after = source();
  const { stages } = labTask(after.labs[0], '', [], after).exercise;
  expect([stages.map(({ points }) => points), after.id]).toEqual([[70, 30], before.id]);
  writeInto(course, { [COURSE_ID_FILE]: newCourseIdText() });
  expect(source().id).not.toBe(before.id);
});

it.each([
  ['the examples', () => readManifest(12).example.title, 'examples/lab12.html'],
  ['the starter code', () => 'class BroadcastNode extends Node', 'solve/lab12.html'],
  ['the scripts', () => 'Unterminated string literal', 'solve/assets/'],
])('scans %s for secrets', (_, secret, place) => {
  const secrets = { ...readLabSecrets(course), phrases: new Map([[words(secret()).join(' '), 'a hint']]) };
  const source = readSiteSource(course, [12], scratchFolder(), undefined);
  expect(() => siteTree(source, secrets, scratchFolder())).toThrow(new RegExp(`${place}\\S*: a hint`));
});

it('writes nothing if the starter code names a student', async () => {
  appendFileSync(
    join(course, 'solutions-private/lab12-votes/solution/broadcast-node.ts'),
    '// By Annika Alder\n',
  );
  appendFileSync(join(course, 'skeletons/lab12-votes/broadcast-node.ts'), '// By Annika Alder\n');
  const { exitCode, stderr } = await publish(
    '--private',
    folderWith({ 'roster.csv': 'name,login\nAnnika Alder,a\n' }),
  );
  expect(stderr).toContain('solve/lab12.html: name in roster.csv');
  expect([exitCode, existsSync(site)]).toEqual([2, false]);
});

it.each([
  ['a handout', 'README.md', `\n\`\`\`\n${SECRET}\n\`\`\`\n`],
  ['character references', 'README.md', `\n${SECRET.replaceAll('<', '&lt;')}\n`],
  ['a picture', 'run.svg', `<svg><text>${SECRET.replaceAll('<', '&lt;')}</text></svg>`],
])('writes nothing if a solution is in %s', async (_, file, text) => {
  appendFileSync(join(course, LAB, 'README.md'), '\n![A run](run.svg)\n');
  appendFileSync(join(course, LAB, file), text);
  const { exitCode, stderr } = await publish();
  expect(stderr).toContain('code of solutions-private/lab12-votes/solution/a.ts');
  expect(exitCode).toBe(2);
  expect(existsSync(site)).toBe(false);
});
