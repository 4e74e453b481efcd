import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it, onTestFinished } from 'vitest';
import { readLab } from '../../src/course/catalogue.ts';
import { copySolution, replaceIn } from '../cli/submissions.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { root } from './pages.ts';

const TIME = /^ *\d+\.\d+ s {2}/;
/** Indications arrive at any time. `status` shows where they lead. */
const IGNORED = /^ *(\d+\.\d+ s {2}node \d:|…|Try: )/;
/** Only stops a cluster that never settles. */
const MAX_POLLS = 1000;

function demonstrationOf(lab: number): { command: string; output: string[] }[] {
  const handout = readFileSync(join(root, 'labs', readLab(lab).manifest.folder, 'README.md'), 'utf8');
  const section = handout.split(/^## /m).find((text) => text.startsWith('Demonstration')) ?? '';
  return [...section.matchAll(/^```text\n(.*?)^```/gms)]
    .flatMap(([, block]) => block.split(/^> /m).slice(1))
    .map((step) => step.trimEnd().split('\n'))
    .map(([command, ...output]) => ({ command, output: output.filter((line) => !IGNORED.test(line)) }));
}

/** Timing decides which node leads, and how many slots and terms it takes. It never decides an answer. */
function withoutTiming(lines: readonly string[]): string[] {
  return lines
    .map((line) => line.replace(TIME, '').replace(/ {3}\(node .* ms\)$/, ''))
    .map((line) => (line.startsWith('node') ? line.replace(/\d+/g, 'N') : line))
    .sort();
}

/** The solution without its optional stage. In Lab 5, it also takes all nodes for replicas, as the required checks allow. */
function requiredStages(home: string, lab: number): string {
  const folder = copySolution(home, lab);
  if (lab === 5) {
    replaceIn(folder, 'replica.ts', 'this.election.among(', 'void (');
    replaceIn(
      folder,
      'replica.ts',
      'StateMachine(env.nodes, replicas)',
      'StateMachine(env.nodes, env.nodes)',
    );
  }
  if (lab === 6) replaceIn(folder, 'replica.ts', '>= this.snapshotEvery', '>= Infinity');
  return folder;
}

it.each([3, 4, 5, 6])('the demonstration of Lab %i prints what its handout shows', async (lab) => {
  const steps = demonstrationOf(lab);
  expect(steps.map(({ command }) => command)).toContain('kill leader');
  const home = scratchFolder();
  const args = [
    join(root, 'grader', 'bin', 'run.mjs'),
    `lab${lab}`,
    '--cluster',
    '--impl',
    requiredStages(home, lab),
  ];
  const cluster = execa(process.execPath, args, { cwd: home, reject: false });
  onTestFinished(() => void cluster.stdin.end());
  const lines = cluster[Symbol.asyncIterator]();
  const type = async (command: string, lineCount: number): Promise<string[]> => {
    cluster.stdin.write(`${command}\n`);
    const printed: string[] = [];
    while (printed.length < lineCount) {
      const { value, done } = await lines.next();
      if (done) expect.fail(`The cluster ended at "${command}":\n${(await cluster).message}`);
      if (!IGNORED.test(value)) printed.push(value);
    }
    return withoutTiming(printed);
  };

  for (const { command, output } of steps) {
    const expected = withoutTiming(output);
    let printed = await type(command, expected.length);
    // Followers hear of a leader or a decision later than the console.
    for (let i = 0; command === 'status' && String(printed) !== String(expected) && i < MAX_POLLS; i++)
      printed = await type('wait 100\nstatus', expected.length);
    expect(printed, command).toEqual(expected);
  }
  cluster.stdin.end();
  // Ending the iteration early would close the pipe, and hide the last lines.
  while (!(await lines.next()).done);
  const { stdout, exitCode } = await cluster;
  expect(exitCode, stdout).toBe(0);
  expect(stdout).not.toMatch(/: (apply|reply|redirect|decide)\(.*\n.* ms\)/);
});
