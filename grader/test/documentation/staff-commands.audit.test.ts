import { chmodSync, cpSync, mkdirSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, it } from 'vitest';
import { replaceIn, solutionOf } from '../cli/submissions.ts';
import { FakeGitHub } from '../github/server.ts';
import { git, root } from '../handout/handout.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { readPages, runnableCommands } from './pages.ts';
import { runDocumented } from './shell.ts';

const home = scratchFolder();
const checkout = join(home, 'checkout');
const github = new FakeGitHub(['ada', 'bob', 'eve']);

/** Vitest runs in this repository, because the copy has no harness of its own in `node_modules`. */
const run = (command: string) =>
  runDocumented(command, command.startsWith('npx vitest') ? root : checkout, {
    ...github.variables,
    TMPDIR: join(home, 'tmp'),
    LAB_IMPL: solutionOf(3),
    GIT_CONFIG_COUNT: '1',
    GIT_CONFIG_KEY_0: 'user.name',
    GIT_CONFIG_VALUE_0: 'Tove',
  });

/** Copies this repository, because some commands change it. */
async function copyRepository(): Promise<void> {
  const files = await git(root, 'ls-files', '-co', '--exclude-standard');
  for (const path of files.split('\n')) cpSync(join(root, path), join(checkout, path));
  replaceIn(checkout, 'labs/course.json', '"timeZone"', '"year": 2021, "timeZone"');
  symlinkSync(join(root, 'node_modules'), join(checkout, 'node_modules'));
  await git(checkout, 'init', '-q');
  await git(checkout, 'add', '-A');
  cpSync(join(root, 'dist'), join(checkout, 'dist'), { recursive: true });
  const now = new Date();
  utimesSync(join(checkout, 'dist', 'stamp.json'), now, now);
}

/** The files that the examples use, beside the checkout. */
async function writeFiles(): Promise<void> {
  const folder = join(home, 'distributed-systems-labs-private');
  for (const path of [folder, join(home, 'tmp')]) mkdirSync(path);
  writeFileSync(
    join(folder, 'roster.csv'),
    'login,name,studentId,email\nada,Ada,1,student@example.invalid\nbob,Bob,2,\neve,Eve,3,\n',
  );
  writeFileSync(
    join(folder, 'groups.csv'),
    'lab,group,login\nlab3,north,ada\nlab3,north,bob\nlab3,south,eve\n',
  );
}

/** The end of Lab 3 in a small course: two groups submitted, and their results are released. */
beforeAll(async () => {
  // The jail runs as another user.
  chmodSync(home, 0o755);
  await github.start();
  await copyRepository();
  await writeFiles();
  await run('npm run repositories -- create --org course --lab 3');
  await github.push('lab3-north', '.', '2021-02-20T12:00:00Z', 3);
  await github.push('lab3-south', 'mon-leader-detector.ts', '2021-02-20T12:00:00Z', 3);
  await run('npm run deadline -- --lab 3 --yes');
});
afterAll(() => github.stop());

const forTeachers = [
  'running-a-term',
  'github',
  'canvas',
  'moodle',
  'gradescope',
  'lectures',
  'what-you-need',
  'changing-a-lab',
  'course-json',
  'oral-exams',
  'private-folder',
  'dates',
  'common-tasks',
].map((name) => `docs/for-teachers/${name}.md`);
const others = [
  'docs/for-lab-authors.md',
  'docs/lab-reference.md',
  'docs/how-it-works.md',
  'docs/upgrading.md',
];
const pages = readPages('README.md', ...forTeachers, ...others);

it('staff can run the documented commands in order', async () => {
  for (const command of runnableCommands(pages)) await run(command);
});
