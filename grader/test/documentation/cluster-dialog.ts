/** A page shows a dialog with a cluster in `text` blocks. A command follows `> `, and the lines below it are what the console answers. */
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { execa } from 'execa';
import { expect, onTestFinished } from 'vitest';
import { quote } from '../../src/course/shell-text.ts';
import { root } from './pages.ts';

const TIME = /^ *\d+\.\d+ s {2}/;
/** Indications arrive at any time. `status` shows where they lead. */
const IGNORED = /^ *(\d+\.\d+ s {2}node \d:|…|Try: |Type help |>|$)/;
/** Only stops a cluster that never settles. */
const MAX_POLLS = { status: 1000, at: 50 };

interface Step {
  readonly command: string;
  readonly output: readonly string[];
}

export function dialogIn(text: string): Step[] {
  return [...text.matchAll(/^```text\n(.*?)^```/gms)]
    .flatMap(([, block]) => block.split(/^> /m).slice(1))
    .map((step) => step.trimEnd().split('\n'))
    .map(([command, ...output]) => ({ command, output: output.filter((line) => !IGNORED.test(line)) }));
}

/** Timing decides which node leads, and how many slots and terms it takes. It never decides an answer. */
function withoutTiming(lines: readonly string[], lab: number): string[] {
  return (
    lines
      .map((line) => line.replace(TIME, '').replace(/ {3}\(node .* ms\)$/, ''))
      // A Raft leader can be deposed just before it is cut off.
      .map((line) => (lab === 6 ? line.replace(/(cut off {2}|No answer:).*/, '$1') : line))
      .map((line) => line.replace(/^No answer: node \d/, 'No answer: node N'))
      .map((line) => (line.startsWith('node') ? line.replace(/\d+/g, 'N') : line))
      .sort()
  );
}

/** The console erases its prompt before it prints. */
function onScreen(line: string): string {
  return stripVTControlCharacters(line.split('\x1b[0J').at(-1)).trim();
}

/** Types the commands into a cluster of the code in `folder`, and compares the answers. */
export async function followDialog(
  steps: readonly Step[],
  lab: number,
  folder: string,
  home: string,
): Promise<void> {
  const args = [join(root, 'grader', 'bin', 'run.mjs'), `lab${lab}`, '--cluster', '--impl', folder];
  // `script` gives it a real terminal.
  const start = [process.execPath, ...args].map((word) => quote(word)).join(' ');
  const env = { TERM: 'xterm', SHELL: '/bin/sh' };
  const cluster = execa('script', ['-qfec', `stty cols 80 rows 24; ${start}`, '/dev/null'], {
    cwd: home,
    env,
    reject: false,
  });
  onTestFinished(() => void cluster.stdin.end());
  const lines = cluster[Symbol.asyncIterator]();
  let cutOff = '';
  const type = async (command: string, lineCount: number): Promise<string[]> => {
    cluster.stdin.write(`${command}\n`);
    const printed: string[] = [];
    while (printed.length < lineCount) {
      const { value, done } = await lines.next();
      if (done) expect.fail(`The cluster ended at "${command}":\n${(await cluster).message}`);
      const line = onScreen(value);
      const isEcho = command.split('\n').includes(line);
      if (!IGNORED.test(line) && !isEcho) printed.push(line);
      cutOff = /node (\d) is cut off/.exec(line)?.[1] ?? cutOff;
    }
    return withoutTiming(printed, lab);
  };

  for (const step of steps.filter(({ command }) => command !== 'stop')) {
    const command = cutOff === '' ? step.command : step.command.replace(/^at \d/, `at ${cutOff}`);
    const expected = withoutTiming(step.output, lab);
    let printed = await type(command, expected.length);
    // Nodes hear of a leader or a decision later than the console.
    const maxPolls = MAX_POLLS[command.split(' ')[0]] ?? 0;
    for (let i = 0; String(printed) !== String(expected) && i < maxPolls; i++)
      printed = await type(`wait 100\n${command}`, expected.length);
    expect(printed, command).toEqual(expected);
  }
  cluster.stdin.write('stop\n');
  // Ending the iteration early would close the pipe, and hide the last lines.
  while (!(await lines.next()).done);
  const { stdout, exitCode } = await cluster;
  expect(exitCode, stdout).toBe(0);
  expect(stdout).not.toMatch(/: (apply|reply|redirect|decide)\(.*\n.* ms\)/);
}
