/** CI also runs this file on Windows and macOS, so it uses no shell, jail or process group. */
import { cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { labNumbers, readLab } from '../../../src/course/catalogue.ts';
import { listFiles } from '../../../src/files/list.ts';
import { command, root, writeAssignment } from '../../handout/handout.ts';
import { scratchFolder } from '../../scratch-folder.ts';
import { copySolution, replaceIn, solutionOf } from '../submissions.ts';

const home = join(scratchFolder(), 'Zoë’s labs (2)');
const program = join(home, 'grader', 'bin', 'run.mjs');

/** All labs are solved, and saved with byte order marks and CRLF, as some editors on Windows do. */
beforeAll(async () => {
  await writeAssignment(home, labNumbers());
  symlinkSync(join(root, 'node_modules'), join(home, 'node_modules'), 'junction');
  for (const number of labNumbers()) {
    const { folder, given } = readLab(number).manifest;
    for (const file of listFiles(solutionOf(number)).filter((path) => !given.includes(path))) {
      const path = join(home, 'skeletons', folder, file);
      cpSync(join(solutionOf(number), file), path);
      writeFileSync(path, `\uFEFF${readFileSync(path, 'utf8').replace(/\r?\n/g, '\r\n')}`);
    }
  }
});

async function expectExitCode(expected: number, ...args: string[]): Promise<void> {
  const { stdout, stderr, exitCode } = await command(home, ...args);
  expect(exitCode, stdout + stderr).toBe(expected);
}

/** Starts a command that runs until the test ends. Returns a function that waits for the next match in its output. */
function start(...args: string[]): (pattern: RegExp) => Promise<string> {
  const child = execa(process.execPath, [program, ...args], { cwd: home, reject: false });
  onTestFinished(async () => {
    child.kill();
    await child;
  });
  const lines = child[Symbol.asyncIterator]();
  return async (pattern) => {
    for (let line = await lines.next(); line.done !== true; line = await lines.next()) {
      const match = pattern.exec(line.value);
      if (match !== null) return match[0];
    }
    throw new Error(`The command ended without printing ${pattern}: ${(await child).stderr}`);
  };
}

it.each(labNumbers())('passes the solution of Lab %i', (lab) => expectExitCode(0, `lab${lab}`, '--check'));

it('shows an example', () => expectExitCode(0, 'lab4', '--example'));

it('saves and replays a failure', async () => {
  const folder = copySolution(home, 4);
  replaceIn(folder, 'proposer.ts', 'val = promise.vval;', '');
  await expectExitCode(1, 'lab4', '--check', '--only', 'pn-agreement', '--impl', folder);
  await expectExitCode(1, 'lab4', '--replay', 'pn-agreement', '--impl', folder);
});

it('runs own tests', async () => {
  const folder = copySolution(home, 3);
  const test = "import 'harness/student';\nimport { it } from 'vitest';\nit('runs', () => {});\n";
  writeFileSync(join(folder, 'own.test.ts'), test);
  await expectExitCode(0, 'lab3', '--test', '--impl', folder);
});

it('checks again after a change', async () => {
  const folder = copySolution(home, 3);
  const until = start('lab3', '--check', '--watch', '--only', 'highest-leads', '--impl', folder);
  await until(/Ctrl\+C/);
  writeFileSync(join(folder, 'new.ts'), 'export {};\n');
  await until(/Ctrl\+C/);
});

it('serves the stepper', async () => {
  const address = await start('lab4', '--explore')(/http:\S+/);
  expect((await fetch(address)).status).toBe(200);
});

it('keeps a decision when the nodes of a cluster are killed', async () => {
  const decided = 'until all {"type": "decide", "value": "b"}';
  const input = ['request 2 {"type": "propose", "value": "b"}', decided, 'kill all', 'start all', decided];
  await execa(process.execPath, [program, 'lab4', '--cluster'], { cwd: home, input: input.join('\r\n') });
});
