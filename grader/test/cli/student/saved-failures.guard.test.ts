import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { SavedFailure } from '../../../src/judging/result/failure-record.ts';
import { readFailure } from '../../../src/judging/result/saved-failures.ts';
import { runCommand } from '../../run-command.ts';
import { scratchFolder } from '../../scratch-folder.ts';
import { copySolution, replaceIn, runForResult, solutionOf } from '../submissions.ts';

const scratch = scratchFolder();
let home = '';
beforeEach(() => {
  home = mkdtempSync(join(scratch, 'home-'));
  mkdirSync(join(home, '.lab'));
});

const savedIn = (folder: string) =>
  readdirSync(join(folder, '.lab')).filter((name) => name.startsWith('lab3-'));
const lab3 = (...args: string[]) => runCommand(home, 'lab3', ...args);
const check = (...args: string[]) => runForResult(home, 'lab3', '--check', ...args);

describe('a failed check', () => {
  const file = '.lab/lab3-ln-agreement.json';
  let first = '';
  let broken = '';
  let text = '';
  let saved: SavedFailure;

  beforeAll(async () => {
    broken = copySolution(scratch, 3);
    replaceIn(broken, 'evt-failure-detector.ts', 'this.delay += this.delta', 'this.delay += 0');
    first = mkdtempSync(join(scratch, 'home-'));
    await runForResult(first, 'lab3', '--check', '--impl', broken, '--only', 'ln-agreement');
    text = readFileSync(join(first, file), 'utf8');
    saved = readFailure(join(first, file));
  });
  beforeEach(() => writeFileSync(join(home, file), text));

  it('is saved with its trace and picture', () => {
    expect(savedIn(first).sort()).toEqual(['lab3-ln-agreement.html', 'lab3-ln-agreement.json']);
    expect(saved).toMatchObject({ lab: 'lab3', check: 'ln-agreement', fresh: false });
    expect(saved.failure.run?.trace?.steps).toHaveLength(saved.failure.run?.firstViolation?.step ?? 0);
  });

  it('is repeated by the next --check', async () => {
    const { result } = await check('--impl', broken, '--only', 'ln-agreement', '--seed', '77');
    expect(result.extra?.failures).toMatchObject([
      { id: 'ln-agreement', saved: true, failure: { counterexample: saved.failure.counterexample } },
    ]);
  });

  it('is neither repeated nor deleted for another folder', async () => {
    const { result } = await check('--solution', '--only', 'ln-agreement');
    expect(result.extra?.replayed ?? 0).toBe(0);
    writeFileSync(join(home, file.replace('json', 'html')), '');
    const { stderr } = await lab3('--replay', 'ln-agreement', '--open');
    expect(stderr).toMatch(/failure of another folder.*no run to open/s);
    expect(readFileSync(join(home, file), 'utf8')).toBe(text);
  });

  it('is repeated for another folder by its file, which the next command names too', async () => {
    const copy = mkdtempSync(join(scratch, 'copy-'));
    cpSync(broken, copy, { recursive: true });
    const { stdout, exitCode } = await lab3('--impl', copy, '--replay', file);
    expect(stdout).toContain(`--replay ${file} --impl`);
    expect(stdout).not.toContain('--replay ln-agreement');
    expect(exitCode).toBe(1);
  });

  it('counts for any folder if an earlier version saved it, and is deleted when the check passes', async () => {
    writeFileSync(join(home, file), JSON.stringify({ ...saved, schema: 'lab-failure/9', folder: undefined }));
    const { result } = await check('--solution', '--only', 'ln-agreement');
    expect(result.extra).toMatchObject({ replayed: 1, failures: [] });
    expect(savedIn(home)).toEqual([]);
  });

  it('is shown by --open as a run that passes, once it is fixed', async () => {
    const { stderr, exitCode } = await lab3('--solution', '--replay', file, '--open');
    expect([exitCode, stderr]).toEqual([0, expect.stringContaining('a run of ln-agreement that passes')]);
    expect(readFileSync(join(home, '.lab/lab3-passing-run.html'), 'utf8')).toContain('passes this run');
  });

  it('is repeated by --replay, which exits with 1', async () => {
    const { stdout, exitCode } = await lab3('--impl', broken, '--replay', 'ln-agreement');
    const wrong = saved.failure.run?.firstViolation;
    expect(stdout.replace(/\s+/g, ' ')).toContain(`Node ${wrong?.node} ${wrong?.text}`);
    const last = saved.failure.run?.trace?.steps.at(-1);
    expect(stdout).toMatch(new RegExp(`●.*timer "${last?.event.name}".*(\\n[^●\\n]+)*← wrong step`));
    expect(exitCode).toBe(1);
  });

  it('is listed for an unknown name', async () => {
    const { stderr, exitCode } = await lab3('--impl', broken, '--replay', 'nothing');
    expect(stderr).toMatch(
      /^Unknown check or requirement: nothing\nSaved failures: ln-agreement\nChecks: .*highest-leads/,
    );
    expect(exitCode).toBe(2);
  });

  it('is found by --export if it is not saved', async () => {
    rmSync(join(home, file));
    const { stdout } = await lab3('--impl', broken, '--replay', 'ln-agreement', '--export', 'mermaid');
    expect(stdout).toContain('sequenceDiagram');
  });

  it('is found again by --export if the checks have changed, and a named file stays as it is', async () => {
    // Under changed checks, the values may stand for a run that passes, or for none.
    const replay = { values: [], lost: [], stopAtViolation: false };
    const failure = { ...saved.failure, message: 'of the old checks', run: undefined, replay };
    const old = JSON.stringify({ ...saved, checksVersion: 'other', isOutdated: true, failure });
    writeFileSync(join(home, 'old.json'), old);
    const { stdout, exitCode } = await lab3('--impl', broken, '--replay', 'old.json', '--export', 'test');
    expect([exitCode, stdout]).toEqual([0, expect.stringMatching(/values: \[\n +\/\//)]);
    expect(readFileSync(join(home, 'old.json'), 'utf8')).toBe(old);
  });

  it.each(['3.4', 'requirement-3-4'])('is repeated as the wrong step %s', async (name) => {
    rmSync(join(home, file));
    writeFileSync(
      join(home, '.lab/lab3-requirement-3-4.json'),
      JSON.stringify({ ...saved, wrongStep: '3.4' }),
    );
    const { stdout } = await lab3('--impl', broken, '--replay', name, '--export', 'mermaid');
    expect(stdout).toContain('sequenceDiagram');
  });

  it('passes in --replay with correct code, and stays saved', async () => {
    const { result, checks, exitCode } = await runForResult(home, 'lab3', '--solution', '--replay', file);
    expect(checks).toMatchObject([{ id: 'ln-agreement', verdict: 'pass' }]);
    expect(result.unofficial).toHaveLength(1);
    expect(exitCode).toBe(0);
    expect(existsSync(join(home, file))).toBe(true);
  });
});

it('saves a failure that only a new seed finds, until the check passes', async () => {
  const broken = copySolution(scratch, 3);
  // Most seeds find this, but not the lab's own.
  replaceIn(
    broken,
    'mon-leader-detector.ts',
    'this.suspected.add(id);',
    'if (id !== 5) this.suspected.add(id);',
  );
  const only = ['--only', 'leader-always-right'];
  const { result } = await check('--impl', broken, ...only, '--runs', '2');
  expect(result.extra?.failures).not.toEqual([]);
  expect(savedIn(home)).toContain('lab3-leader-always-right.json');
  cpSync(solutionOf(3), broken, { recursive: true });
  const fixed = await check('--impl', broken, ...only);
  expect(fixed.result.extra).toMatchObject({ seeds: 0, replayed: 1, failures: [] });
  expect(savedIn(home)).toEqual([]);
});

it('shrinks a failure that the sheet only lists when it is replayed', async () => {
  const broken = copySolution(scratch, 3);
  replaceIn(broken, 'evt-failure-detector.ts', 'this.delay += this.delta', 'this.delay += 0');
  const read = () => readFailure(join(home, '.lab/lab3-ln-agreement.json')).failure;
  await lab3('--check', '--impl', broken);
  expect(read().run?.isUnshrunk).toBe(true);
  await lab3('--impl', broken, '--replay', 'ln-agreement');
  const replayed = read();
  await check('--impl', broken, '--only', 'ln-agreement');
  expect(replayed.run).toEqual(read().run);
});

it('runs a check that has no saved failure with --replay', async () => {
  const { stdout, stderr, exitCode } = await lab3('--solution', '--replay', 'ln-agreement', '--json');
  expect(stderr).toContain('no failure is saved for ln-agreement');
  expect([JSON.parse(stdout).only, exitCode]).toEqual(['ln-agreement', 0]);
});

it('saves no failure of starter code', async () => {
  await check('--only=-start');
  expect(savedIn(home)).toEqual([]);
});

it.each([
  [['--check', '--only', 'highest-leads'], 1],
  [['--replay', '.lab/lab3-agreement.json'], 2],
])('keeps a damaged file and names it with %j', async (args, code) => {
  const path = join(home, '.lab', 'lab3-agreement.json');
  writeFileSync(path, '{"schema":');
  const { stderr, exitCode } = await lab3(...args);
  expect(stderr).toContain('lab3-agreement.json');
  expect(exitCode).toBe(code);
  expect(readFileSync(path, 'utf8')).toBe('{"schema":');
});
