import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeEach, describe, expect, it } from 'vitest';
import type { CheckResult } from '../../../src/judging/result/schema.ts';
import { markAsOwnCode, runCommand } from '../../run-command.ts';
import { scratchFolder } from '../../scratch-folder.ts';
import { copySolution, replaceIn, runForResult } from '../submissions.ts';

let home = '';
beforeEach(() => {
  home = scratchFolder();
});
const DETECTOR = 'mon-leader-detector.ts';

const lab3 = (...args: string[]) => runCommand(home, 'lab3', ...args);
/** Runs in a new folder, without saved failures. */
const check = (...args: string[]) =>
  runForResult(mkdtempSync(join(home, 'cwd-')), 'lab3', '--check', ...args);
/** Runs a check that loads the failure detector, and one that loads all files. */
const checkStart = (folder: string) => check('--impl', folder, '--only=-start');

const failuresOf = (checks: readonly CheckResult[]) =>
  Object.fromEntries(checks.map(({ id, failure }) => [id, failure?.kind]));
const ONLY_LEADERS_BLOCKED = { 'fd-start': undefined, 'ln-start': 'blocked' };

describe('npm run lab3 -- --check', () => {
  it('finds the same counterexample for the same code and seed', async () => {
    const folder = copySolution(home, 3);
    replaceIn(folder, DETECTOR, 'this.suspected.add(id);', '');
    const failure = async () => {
      const { checks } = await check('--impl', folder, '--only', 'leader-always-right');
      return checks[0]?.failure;
    };
    const first = await failure();
    expect(first).toBeDefined();
    expect(await failure()).toEqual(first);
  });

  it('prints only the chosen checks, without colors', async () => {
    const { stdout, exitCode } = await lab3('--check', '--solution', '--only', 'highest-leads');
    expect(stdout).toMatch(/^Lab 3: Failure Detector and Leader Election/);
    expect(stdout).toMatch(/✓ highest-leads .+ \d+ of \d+/);
    expect(stdout).not.toContain('\u001b[');
    expect(exitCode).toBe(0);
  });

  it('tries new seeds with --runs, for no points', async () => {
    const { result } = await check(
      '--solution',
      '--only',
      'leader-always-right',
      '--runs',
      '2',
      '--seed',
      '12345',
    );
    expect(result.extra).toEqual({ seeds: 2, replayed: 0, unfinished: 0, failures: [] });
    expect(result.points).toBe(result.of);
    expect(result.seed).toBe(12345);
  });
});

describe('an error in a file', () => {
  it.each([
    ['syntax', 'export const x = ;'],
    ['structure', "import { readFileSync } from 'node:fs';\nexport const read = () => readFileSync('x');"],
  ])('of kind %s is reported once and blocks only the checks that load the file', async (kind, text) => {
    const folder = copySolution(home, 3);
    appendFileSync(join(folder, DETECTOR), `\n${text}\n`);
    const { result, checks, exitCode } = await checkStart(folder);
    expect(result.problems).toMatchObject([{ kind, path: DETECTOR }]);
    expect(failuresOf(checks)).toEqual(ONLY_LEADERS_BLOCKED);
    expect(exitCode).toBe(1);
  });

  it.each([
    ['types', "export const wrong: number = 'text';"],
    ['structure', 'export const now = () => Date.now();'],
    ['structure', 'export const later = () => setTimeout(() => {}, 1);'],
    ['structure', 'let count = 0; export const next = () => count++;'],
  ])('of kind %s is one warning, and blocks nothing: %s', async (kind, text) => {
    const folder = copySolution(home, 3);
    appendFileSync(join(folder, DETECTOR), `\n${text}\n`);
    const { result, checks, exitCode } = await checkStart(folder);
    expect(result).toMatchObject({ problems: [], warnings: [{ kind, path: DETECTOR }] });
    expect(checks.map(({ verdict }) => verdict)).toEqual(['pass', 'pass']);
    expect(exitCode).toBe(0);
  });

  it('is printed with its place and code, without a stack', async () => {
    const folder = copySolution(home, 3);
    appendFileSync(join(folder, DETECTOR), '\nexport function broken( {\n');
    const { stdout } = await lab3('--check', '--impl', folder, '--only', 'highest-leads');
    expect(stdout).toMatch(/mon-leader-detector\.ts:\d+:\d+ {2}syntax error/);
    expect(stdout).toMatch(/▸ \d+ │/);
    expect(stdout).not.toMatch(/^\s+at /m);
  });

  it('exits with 2 if it blocks all checks', async () => {
    const folder = copySolution(home, 3);
    for (const name of ['evt-failure-detector.ts', DETECTOR]) writeFileSync(join(folder, name), 'const = 1;');
    const { result, exitCode } = await checkStart(folder);
    expect(result.points).toBe(0);
    expect(exitCode).toBe(2);
  });

  it('blocks checks even if only the types of its file are used', async () => {
    const folder = copySolution(home, 3);
    writeFileSync(join(folder, 'types.ts'), "/// <reference path='/outside.ts' />\nexport type Id = number;");
    appendFileSync(join(folder, DETECTOR), "\nimport { Id } from './types.ts';\nexport type Ids = Id[];");
    expect((await checkStart(folder)).result.problems).toMatchObject([{ path: 'types.ts', line: 1 }]);
  });

  it('never quotes a file outside the submission', async () => {
    const secret = join(home, 'secret.ts');
    writeFileSync(secret, "export const answer = 'hidden text 42';\n");
    const folder = copySolution(home, 3);
    const ways = {
      'import.ts': `import type * as S from '${secret}';\nexport const peek: 0 = null as unknown as typeof S.answer;`,
      'import-type.ts': `export const peek: 0 = null as unknown as typeof import('${secret}').answer;`,
      'reference.ts': `/// <reference path='${secret}' />\nexport const peek: 0 = null as unknown as typeof answer;`,
    };
    for (const [name, text] of Object.entries(ways)) {
      writeFileSync(join(folder, name), text);
      appendFileSync(join(folder, DETECTOR), `\nexport * from './${name}';`);
    }
    const { result } = await checkStart(folder);
    expect(new Set(result.problems.map(({ path }) => path))).toEqual(new Set(Object.keys(ways)));
    expect(JSON.stringify(result)).not.toContain('hidden text');
  });
});

it('reports a missing file', async () => {
  const folder = copySolution(home, 3);
  rmSync(join(folder, DETECTOR));
  const { result, checks } = await checkStart(folder);
  expect(result.problems).toContainEqual(expect.objectContaining({ kind: 'missing', path: DETECTOR }));
  expect(failuresOf(checks)).toEqual(ONLY_LEADERS_BLOCKED);
});

it('reports a missing export in each check that needs it', async () => {
  const folder = copySolution(home, 3);
  replaceIn(folder, 'leader-node.ts', 'class LeaderNode', 'class SomethingElse');
  const { checks, exitCode } = await checkStart(folder);
  expect(checks.flatMap(({ id, failure }) => (failure ? [[id, failure.message]] : []))).toEqual([
    ['ln-start', expect.stringMatching(/^leader-node\.ts does not export LeaderNode/)],
  ]);
  expect(exitCode).toBe(1);
});

it("exits with 1 if one of the student's own tests fails", async () => {
  const folder = copySolution(home, 3);
  writeFileSync(
    join(folder, 'own.test.ts'),
    `import { expect, it } from 'vitest';
import { MonLeaderDetector } from './mon-leader-detector.ts';
it('leads', () => expect(new MonLeaderDetector([1, 2]).leader()).toBe(1));`,
  );
  markAsOwnCode(folder);
  // In a process of its own, because Vitest writes to the terminal directly.
  const program = join(import.meta.dirname, '..', '..', '..', 'bin', 'run.mjs');
  const { stdout, exitCode } = await execa(process.execPath, [program, 'lab3', '--test', '--impl', folder], {
    reject: false,
  });
  expect(stdout).toContain('1 failed');
  expect(exitCode).toBe(1);
});
