import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { readLab } from '../../../src/course/catalogue.ts';
import { exportTest } from '../../../src/feedback/own-tests/export-test.ts';
import { formatPrints } from '../../../src/feedback/terminal/prints.ts';
import { terminalOf } from '../../../src/terminal-text.ts';
import { markAsOwnCode, runCommand } from '../../run-command.ts';
import { scratchFolder } from '../../scratch-folder.ts';
import { copySolution, replaceIn } from '../submissions.ts';

let home = '';
let folder = '';
beforeEach(() => {
  home = scratchFolder();
  folder = copySolution(home, 3);
  markAsOwnCode(folder);
});
const lab3 = (...args) => runCommand(home, 'lab3', '--impl', folder, ...args);
const IMPORT =
  "import { scenario, simulate, withAdversary } from '../../labs/lab3-failure-detector/testing.ts';";
const writeTest = (code) => writeFileSync(join(folder, 'own.test.ts'), `${IMPORT}\n${code}`);
const DETECTOR = 'mon-leader-detector.ts';
const SUSPECT = 'this.suspected.add(id);';
const CRASH =
  "scenario('crash', () => { const run = simulate(); console.log('go'); run.crash(2); run.expectProgress(); });";

it.each(['lab3', 'lab4', 'lab5'])('passes the samples of %s with the solution', async (lab) => {
  const { stdout, exitCode } = await runCommand(home, lab, '--test', '--solution');
  expect([exitCode, stdout]).toEqual([0, expect.stringContaining('2 passed, 0 failed')]);
});

it('draws a failing scenario, and names the line of an error in a test', async () => {
  replaceIn(folder, DETECTOR, SUSPECT, '');
  writeTest(`${CRASH}\nscenario('typo', () => simulate().crash(7));`);
  const { stdout, exitCode } = await lab3('--test');
  expect(stdout).toMatch(/own\.test\.ts:3:\s+Error: there is no node 7/);
  expect([exitCode, existsSync(join(home, '.lab', 'lab3-test-crash.html'))]).toEqual([1, true]);
  expect(readFileSync(join(home, '.lab', 'lab3-test-crash.html'), 'utf8')).toContain('"recording":{');
});

it('shows the prints of a run that passes, without control characters', async () => {
  replaceIn(folder, DETECTOR, SUSPECT, `${SUSPECT} console.log('"\\x1b[2J"', id);`);
  writeTest(CRASH);
  const { stdout, exitCode } = await lab3('--test', '--only', 'crash');
  expect(stdout).toMatch(/\| go\n\| +\d+ ms {2}node 0 {2}"\\u\{1b\}\[2J" 2\n/);
  expect(exitCode).toBe(0);
});

it('exports a test that fails until the bug is fixed', async () => {
  replaceIn(folder, DETECTOR, SUSPECT, '// bug');
  await lab3('--check', '--only', 'ln-agreement');
  const { stdout } = await lab3('--replay', 'ln-agreement', '--export', 'test');
  expect(stdout).toContain('values: [');
  writeFileSync(join(folder, 'own.test.ts'), stdout);
  expect((await lab3('--test')).exitCode).toBe(1);
  replaceIn(folder, DETECTOR, '// bug', SUSPECT);
  expect((await lab3('--test')).exitCode).toBe(0);
});

it('reveals neither the code nor the prints of a hidden check', () => {
  const lab = readLab(3);
  const hidden = lab.expected.find((check) => check.hidden);
  expect(() => exportTest(lab, { lab: 'lab3', check: hidden.id, failure: {} })).toThrow('not a public check');
  expect(formatPrints([{ ...hidden, output: 'secret' }], terminalOf(process.stdout))).toBe('');
});

it.each([
  ['simulate();', /own\.test\.ts:2: .*inside\s+scenario/s],
  ["import 'vitest';", /own\.test\.ts:2: .*vitest/s],
  ["scenario('a', withAdversary({ runs: 0 }, () => {}));", /own\.test\.ts:2: .*runs/s],
  ["scenario('a', () => {}); scenario('A', () => {});", /Rename/],
  ["scenario('a', () => {}, { requires: ['3.99'] });", /3\.99/],
])('rejects %s', async (code, message) => {
  writeTest(code);
  const { stderr, exitCode } = await lab3('--test');
  expect([exitCode, stderr]).toEqual([2, expect.stringMatching(message)]);
});
