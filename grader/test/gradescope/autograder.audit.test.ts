/** Runs the zip in Gradescope's layout. npm fetches its packages from the registry, unless they are in its cache. */
import { chmodSync, cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { unzipSync } from 'fflate';
import { toolRoot } from 'harness/runtime';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { writeFiles } from '../../src/authoring/handout/repository.ts';
import { readLab } from '../../src/course/catalogue.ts';
import { NOBODY } from '../../src/jail/recipe.ts';
import { isRoot } from '../../src/jail/run.ts';
import { replaceIn, solutionOf } from '../cli/submissions.ts';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';

const root = scratchFolder();
const submission = join(root, 'submission');
/** Only root can switch to the separate user. Others test the jail. */
const env = {
  AUTOGRADER_JAIL: isRoot() ? 'off' : 'on',
  npm_config_prefer_offline: 'true',
  TMPDIR: scratchFolder(),
};
let files: Map<string, Buffer>;

async function zip(...args) {
  const folder = scratchFolder();
  const run = await runCommand(
    folder,
    ...'handout --gradescope --lab 3 --out a.zip --timeout 40'.split(' '),
    '--private',
    scratchFolder(),
    ...args,
  );
  expect(run.exitCode, run.stderr).toBe(0);
  return new Map(
    Object.entries(unzipSync(readFileSync(join(folder, 'a.zip')))).map(([path, bytes]) => [
      path,
      Buffer.from(bytes),
    ]),
  );
}

function upload(under = '') {
  rmSync(submission, { recursive: true, force: true });
  cpSync(solutionOf(3), join(submission, under), { recursive: true });
  return join(submission, under);
}

async function grade(more = {}) {
  rmSync(join(root, 'results'), { recursive: true, force: true });
  mkdirSync(join(root, 'results'));
  const { all } = await execa('./run_autograder', { cwd: root, env: { ...env, ...more }, all: true });
  return { ...JSON.parse(readFileSync(join(root, 'results/results.json'), 'utf8')), log: all };
}

function replaceForTest(path, content) {
  const original = readFileSync(join(root, path));
  onTestFinished(() => writeFileSync(join(root, path), original));
  writeFileSync(join(root, path), content);
}

function expectLimited({ score, output, tests, extra_data }) {
  const points = tests.reduce((sum, test) => sum + test.score, 0);
  expect(extra_data).toEqual({ state: 'graded' });
  expect(points).toBeGreaterThan(0);
  expect(score).toBe(Math.min(60, Math.floor((points * 100) / 70)));
  expect(output).toContain('limited to 60');
}

function expectNoScore(results, state) {
  expect(results.extra_data).toEqual({ state });
  expect(JSON.stringify(results)).not.toContain('"score"');
}

beforeAll(async () => {
  files = await zip();
  writeFiles(join(root, 'source'), files);
  writeFileSync(join(root, 'submission_metadata.json'), '{}');
  cpSync(join(root, 'source/run_autograder'), join(root, 'run_autograder'));
  chmodSync(join(root, 'run_autograder'), 0o755);
  await execa('bash', ['source/install.sh'], { cwd: root, env });
});

it('has no solutions and no hidden checks', () => {
  const text = [...files.values()].join('\n');
  const secrets = readLab(3)
    .expected.filter(({ hidden }) => hidden)
    .map(({ title }) => title);
  secrets.push(readFileSync(join(solutionOf(3), 'leader-node.ts'), 'utf8'));
  expect(secrets.filter((secret) => text.includes(secret))).toEqual([]);
});

it('gives 100 points to a correct repository', async () => {
  upload('repo-main/skeletons/lab3-failure-detector');
  for (const name of ['labs', 'skeletons', 'harness/src'])
    cpSync(join(toolRoot(), name), join(submission, 'repo-main', name), { recursive: true, force: false });
  expect(await grade()).toMatchObject({ score: 100, extra_data: { state: 'graded' } });
});

it('limits the score of a wrong folder', async () => {
  replaceIn(upload('my lab'), 'leader-node.ts', 'leader }', 'leader: leader * 0 }');
  expectLimited(await grade());
});

it('grades the other parts of loose files with an endless loop', async () => {
  replaceIn(upload(), 'leader-node.ts', 'super(env);', 'super(env); while (delta > 0) {}');
  expectLimited(await grade());
});

it('names the missing files of an empty upload', async () => {
  rmSync(upload(), { recursive: true });
  mkdirSync(submission);
  expect(await grade()).toMatchObject({ score: 0, output: expect.stringContaining('leader-node.ts') });
});

it('runs hidden checks on request, also in the jail', async () => {
  const other = await zip('--hidden');
  expect([...other.keys()].filter((path) => !files.get(path)?.equals(other.get(path)))).toEqual([
    'autograder.json',
  ]);
  replaceForTest('source/autograder.json', other.get('autograder.json'));
  upload();
  const { score, tests, log } = await grade({ AUTOGRADER_JAIL: 'on' });
  expect(log).toContain('in the jail');
  const later = tests.filter(({ visibility }) => visibility === 'after_published');
  expect([score, later.reduce((sum, { score = 0 }) => sum + score, 0)]).toEqual([100, 100]);
});

it.each(['gradescope.cjs', 'judging.mjs'])('gives no score if %s is killed', async (name) => {
  replaceForTest(`tool/dist/${name}`, "process.kill(process.pid, 'SIGKILL');");
  upload();
  expectNoScore(await grade(), 'failed');
});

it('stops checks that hang', async () => {
  replaceForTest('tool/dist/judging.mjs', 'setInterval(() => console.log(), 100);');
  replaceForTest(
    'source/autograder.json',
    JSON.stringify({ ...JSON.parse(String(files.get('autograder.json'))), maxMs: 1 }),
  );
  upload();
  expectNoScore(await grade(), 'out-of-time');
});

it('stops a grader that hangs', async () => {
  replaceForTest('tool/dist/gradescope.cjs', 'setInterval(() => {}, 1000);');
  replaceForTest('run_autograder', String(files.get('run_autograder')).replace(' 2370 ', ' 0.1 '));
  expectNoScore(await grade(), 'failed');
});

it('without the jail, runs checks only as a user who has no access to source and results', async () => {
  const report = `import fs from 'node:fs';
    process.chdir(${JSON.stringify(root)});
    const codes = [['tool', 4], ['tool', 2], ['source/autograder.json', 4], ['results', 1], ['submission_metadata.json', 4]]
      .map((args) => { try { fs.accessSync(...args); return 'yes'; } catch (error) { return error.code; } });
    console.error(process.getuid(), ...codes);`;
  replaceForTest('tool/dist/judging.mjs', report);
  upload();
  const { log } = await grade({ AUTOGRADER_JAIL: 'off' });
  expect(log).toContain(isRoot() ? `${NOBODY} yes EACCES EACCES EACCES EACCES` : 'as root');
});

it('setup.sh installs no Node with a wrong checksum', async () => {
  const bin = scratchFolder();
  const mocks = { 'apt-get': 'true', curl: 'true', uname: 'echo x86_64', mkdir: 'exit 9' };
  for (const [name, code] of Object.entries(mocks))
    writeFileSync(join(bin, name), `#!/bin/sh\n${code}\n`, { mode: 0o755 });
  const run = await execa('bash', ['source/setup.sh'], {
    cwd: root,
    env: { PATH: `${bin}:${process.env.PATH}` },
    reject: false,
  });
  expect(run).toMatchObject({ exitCode: 2, stderr: expect.stringContaining('checksum') });
});
