import { mkdirSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { toolRoot } from 'harness/runtime';
import { expect, it } from 'vitest';
import { courseFiles, PRIVATE_README, TARBALL } from '../../src/authoring/course/course-files.ts';
import { createCourse, writeAll } from '../../src/authoring/course/create-course.ts';
import { planUpdate } from '../../src/authoring/course/update.ts';
import { TOOL } from '../../src/course/tool.ts';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';

const pack = async () => Buffer.from('tool');

it('creates missing parents, and a course that installs its own copy of the tool', async () => {
  const folder = join(scratchFolder(), 'a b', 'course');
  await createCourse(folder, undefined, pack);
  const { dependencies, allowScripts } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  expect(dependencies).toEqual({ [TOOL.name]: `file:${TARBALL}` });
  expect(allowScripts).toEqual({ esbuild: false, [`file:${TARBALL}`]: false });
  expect(readFileSync(join(folder, TARBALL), 'utf8')).toBe('tool');
  expect(readdirSync(folder)).toContain('.gitignore');
  expect(readFileSync(join(folder, 'package-lock.json'), 'utf8')).toContain(`"resolved": "file:${TARBALL}"`);
  expect(readdirSync(folder)).not.toContain('solutions-private');
});

it('gives each course an id of its own', async () => {
  const ids = new Set();
  for (const folder of [scratchFolder(), scratchFolder()]) {
    await createCourse(folder, undefined, pack);
    ids.add(JSON.parse(readFileSync(join(folder, 'vendor/course-id.json'), 'utf8')).id);
  }
  expect(ids.size).toBe(2);
});

it('fills an empty folder without replacing it', async () => {
  const folder = scratchFolder();
  const { ino } = statSync(folder);
  await createCourse(folder, undefined, pack);
  expect(statSync(folder).ino).toBe(ino);
  expect(readdirSync(folder)).toContain('labs');
});

it("--staff adds the private part of the labs, without the tool's tests", () => {
  const paths = [...courseFiles(toolRoot()).keys()];
  expect(paths).toContain('solutions-private/lab4-paxos/solution/proposer.ts');
  expect(paths).toContain(PRIVATE_README);
  expect(paths.filter((path) => /^solutions-private\/(releases|test|[^/]+\/test)\//.test(path))).toEqual([]);
});

it('the workflows use only scripts and programs that the course has', () => {
  const files = courseFiles(undefined);
  const workflows = [...files].flatMap(([path, text]) => (path.endsWith('.yml') ? [text] : [])).join('\n');
  const { scripts } = JSON.parse(files.get('package.json'));
  for (const [, name] of workflows.matchAll(/npm run (?:--silent )?(\S+)/g))
    expect(scripts).toHaveProperty(name);
  expect(workflows).toContain('node_modules/.bin/ds-labs grade');
  expect(workflows).not.toContain('grader/');
});

it.each([
  [['.'], /\. is not empty/],
  [['file'], /file is not a folder/],
  [['file/course'], /file is not a folder/],
  [['broken'], /broken is not a folder/],
  [[join(toolRoot(), 'course')], /inside the tool's own folder/],
  [['course', '--staff', 'missing'], /missing does not exist/],
  [['course', '--staff', 'empty'], /empty has no labs in solutions-private/],
  [['course', '--policy', 'spring'], /points.*approval.*autumn/s],
  [[], /<folder> is missing/],
])('refuses %j and writes nothing', async (args, message) => {
  const home = scratchFolder();
  writeFileSync(join(home, 'file'), '');
  mkdirSync(join(home, 'empty'));
  symlinkSync(join(home, 'nowhere'), join(home, 'broken'), 'junction');
  expect(await runCommand(home, 'init', ...args)).toMatchObject({
    exitCode: 2,
    stderr: expect.stringMatching(message),
  });
  expect(readdirSync(home).sort()).toEqual(['broken', 'empty', 'file']);
});

it.each(['.', 'new/course'])('leaves nothing in %s if a write fails', (path) => {
  const home = scratchFolder();
  expect(() => writeAll(join(home, path), new Map(Object.entries({ a: '', 'a/b': '' })))).toThrow();
  expect(readdirSync(home)).toEqual([]);
});

it('prints the version and the commands', async () => {
  expect((await runCommand(scratchFolder(), '--version')).stdout).toBe(TOOL.version);
  expect((await runCommand(scratchFolder(), '--help')).stdout).toMatch(/^ {2}init .*^ {2}report /ms);
});

it.each([
  ['points', { passAbove: 60 }],
  ['approval', { passAt: 90 }],
  ['autumn', { counts: 'best' }],
])('--policy %s becomes the course.json', async (policy, settings) => {
  const folder = scratchFolder();
  await createCourse(folder, undefined, pack, policy);
  expect(JSON.parse(readFileSync(join(folder, 'labs/course.json'), 'utf8'))).toMatchObject(settings);
  expect(readdirSync(folder)).not.toContain('policies');
});

it('refuses --policy for a staff checkout with other labs', () => {
  const staff = scratchFolder();
  const paths = ['labs/course.json', 'labs/lab9-x/lab.ts', 'skeletons/a', 'solutions-private/lab9-x/a'];
  writeAll(staff, new Map(paths.map((path) => [path, ''])));
  expect(() => courseFiles(staff, 'autumn')).toThrow(/but the checkout has lab9/);
});

const [LAB, SOLUTION] = ['labs/lab1-x/lab.ts', 'solutions-private/lab1-x/solution/a.ts'];
const ALL = [LAB, SOLUTION, PRIVATE_README];

it.each([
  ['is older than it', [LAB, SOLUTION], [LAB, SOLUTION], [PRIVATE_README]],
  ['was created without --staff', [LAB], ALL, [PRIVATE_README, SOLUTION]],
])('an update adds the private README to a course that %s', (_, own, released, added) => {
  const filesOf = (paths) => new Map(paths.map((path) => [path, path]));
  const course = scratchFolder();
  writeAll(course, filesOf(own));
  expect(planUpdate(course, filesOf(released), filesOf(ALL))).toMatchObject(
    added.map((path) => ({ path, how: 'added' })),
  );
});
