/** Students get the starter code, never someone's work. */
import {
  appendFileSync,
  cpSync,
  existsSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import fc from 'fast-check';
import { expect, it, onTestFinished, vi } from 'vitest';
import { zipOf } from '../../src/authoring/course/received.ts';
import { renewFiles } from '../../src/authoring/lab/generated-files.ts';
import { outdatedSkeletons } from '../../src/authoring/lab/skeletons.ts';
import { requireOnlyStarterCode } from '../../src/authoring/lab/starter-code.ts';
import { readLab } from '../../src/course/catalogue.ts';
import { RECEIVED, skeletonFiles, starterCodeOf } from '../../src/course/starter-code.ts';
import { listFiles } from '../../src/files/list.ts';
import { writeTree } from '../../src/files/write.ts';
import { FakeGitHub } from '../github/server.ts';
import { folderWith } from '../gradebook/folders.ts';
import { POLICY_2020 } from '../gradebook/records.ts';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { git, root } from './handout.ts';

const LAB = 'lab4-paxos';
const [SKELETON, PRIVATE] = [`skeletons/${LAB}`, `solutions-private/${LAB}`];
const WORK = '// My work\n';

function copyOf(...paths) {
  const copy = scratchFolder();
  for (const path of paths) cpSync(join(root, path), join(copy, path), { recursive: true });
  return copy;
}

function refusedIn(course) {
  try {
    requireOnlyStarterCode(course);
    return [];
  } catch (error) {
    return error.message.match(/(?<=^ {2})skeletons\/.*/gm).sort();
  }
}

it.each([
  ['with', [`${PRIVATE}/solution`, `${PRIVATE}/starter`]],
  ['without', []],
])('a course %s solutions names just the files that were edited or added', (_, solutions) => {
  const names = [...listFiles(join(root, SKELETON)), 'own.test.ts', 'notes.txt', 'more/a.ts', 'learner.ts~'];
  fc.assert(
    fc.property(fc.subarray(names.map((name) => `${SKELETON}/${name}`)), (paths) => {
      const course = copyOf(SKELETON, `labs/${LAB}/given.json`, ...solutions);
      const textOf = (path) =>
        existsSync(join(course, path)) ? readFileSync(join(course, path), 'utf8') : '';
      writeTree(
        course,
        paths.map((path) => [path, textOf(path) + WORK]),
      );
      expect(refusedIn(course)).toEqual(paths.toSorted());
    }),
    { seed: 1, numRuns: 6 },
  );
});

it('accepts the line ends of Windows, and refuses a copy of the solution', () => {
  const course = copyOf(SKELETON, `labs/${LAB}/given.json`, `${PRIVATE}/solution`);
  const file = join(course, SKELETON, 'learner.ts');
  writeFileSync(file, readFileSync(file, 'utf8').replaceAll('\n', '\r\n'));
  expect(refusedIn(course)).toEqual([]);
  cpSync(join(course, PRIVATE, 'solution/learner.ts'), file);
  expect(refusedIn(course)).toEqual([`${SKELETON}/learner.ts`]);
});

it("accepts what `skeletons` makes of a lecturer's changes, also on a colleague's machine", () => {
  const course = copyOf(SKELETON, `labs/${LAB}/given.json`, `${PRIVATE}/solution`, `${PRIVATE}/starter`);
  appendFileSync(join(course, PRIVATE, 'solution/learner.ts'), '\n// GIVEN\nexport const one = () => 1;\n');
  appendFileSync(join(course, PRIVATE, 'solution/messages.ts'), '// Ours\n');
  writeFileSync(join(course, PRIVATE, 'starter/more.test.ts'), '// A sample\n');
  const outdated = outdatedSkeletons(course, [readLab(4)]);
  expect(outdated.filter(({ path }) => path.startsWith(SKELETON))).toHaveLength(3);
  renewFiles(course, outdated);
  rmSync(join(course, '.lab'), { recursive: true });
  expect(refusedIn(course)).toEqual([]);
});

it.each(['--out', '--site', '--gradescope --out'])('handout %s refuses committed work', async (options) => {
  const course = copyOf('labs', SKELETON);
  const out = join(scratchFolder(), 'out.zip');
  appendFileSync(join(course, SKELETON, 'learner.ts'), WORK);
  for (const args of ['init', 'add .', 'commit -qm Work']) await git(course, ...args.split(' '));
  writeFileSync(join(course, SKELETON, 'own.test.ts'), WORK);
  vi.stubEnv('DS_LABS_COURSE', course);
  const { stderr, exitCode } = await runCommand(course, 'handout', '--lab', '4', ...options.split(' '), out);
  expect(stderr).toContain(`  ${SKELETON}/learner.ts\n  ${SKELETON}/own.test.ts\n`);
  expect([exitCode, existsSync(out)]).toEqual([2, false]);

  rmSync(join(course, SKELETON, 'own.test.ts'));
  await execa('sh', ['-c', /cp -R .*/.exec(stderr)[0]], { cwd: course });
  expect(refusedIn(course)).toEqual([]);
});

it.each(['create', 'update'])('repositories %s records no work as starter code', async (what) => {
  const course = copyOf('labs', SKELETON);
  appendFileSync(join(course, SKELETON, 'learner.ts'), WORK);
  const server = new FakeGitHub(['ann']);
  await server.start();
  onTestFinished(() => server.stop());
  for (const [name, value] of Object.entries({ ...server.variables, DS_LABS_COURSE: course }))
    vi.stubEnv(name, value);
  const folder = folderWith({ 'roster.csv': 'login,name\nann,Ann\n', 'course.json': POLICY_2020 });
  const args = ['repositories', what, '--lab', '4', '--org', 'course', '--private', folder];
  const { stderr, exitCode } = await runCommand(course, ...args);
  expect(stderr).toContain(`${SKELETON}/learner.ts`);
  expect([exitCode, existsSync(join(folder, 'starter-code')), server.repositories.size]).toEqual([
    2,
    false,
    0,
  ]);
});

it('npm pack, init and learn refuse a checkout with work', async () => {
  const checkout = copyOf(
    ...(await git(root, 'ls-files', ':(glob)*')).split('\n'),
    'harness',
    'labs',
    'skeletons',
    'docs/for-students',
    ...['bin', 'build', 'src', 'handout', 'course-template', 'lab-template', 'vitest', 'package.json'].map(
      (name) => `grader/${name}`,
    ),
  );
  // It comes last, so that no source is newer.
  cpSync(join(root, 'dist'), join(checkout, 'dist'), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(checkout, 'node_modules'), 'junction');
  appendFileSync(join(checkout, SKELETON, 'learner.ts'), WORK);
  const out = scratchFolder();
  for (const [program, ...args] of [
    ['npm', 'pack', '--offline', '--pack-destination', out],
    [process.execPath, 'grader/bin/run.mjs', 'init', join(out, 'course')],
    [process.execPath, 'grader/bin/run.mjs', 'learn', join(out, 'labs')],
  ]) {
    const { failed, all } = await execa(program, args, { cwd: checkout, reject: false, all: true });
    expect([failed, all]).toEqual([true, expect.stringContaining(`${SKELETON}/learner.ts`)]);
  }
  expect(listFiles(out)).toEqual([]);
});

it("takes no one's work in skeletons/ for starter code", () => {
  const course = copyOf('labs', SKELETON, `${PRIVATE}/solution`, `${PRIVATE}/starter`);
  appendFileSync(join(course, SKELETON, 'learner.ts'), WORK);
  const lab = readLab(4);
  vi.stubEnv('DS_LABS_COURSE', course);
  expect(starterCodeOf(lab)).toEqual(skeletonFiles(join(root, SKELETON)));
  rmSync(join(course, PRIVATE), { recursive: true });
  writeTree(course, [[RECEIVED, zipOf([[`${SKELETON}/learner.ts`, Buffer.from('// Ours\n')]])]]);
  expect(starterCodeOf(lab)).toEqual([{ path: 'learner.ts', text: '// Ours\n' }]);
});
