import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { aboutTool } from '../../src/cli/parsing/about.ts';
import { TERM_COMMANDS } from '../../src/cli/staff/term/report.ts';
import { COMMAND_NAMES } from '../../src/course/command-list.ts';
import { runCommand } from '../run-command.ts';

const root = join(import.meta.dirname, '..', '..', '..');
const { scripts } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
  scripts: Record<string, string>;
};

/** Every npm script that runs bin/run.mjs. */
const COMMANDS = Object.values(scripts).flatMap(
  (script) => /^node grader\/bin\/run\.mjs (\S+)$/.exec(script)?.[1] ?? [],
);

it('lists every command', () => {
  expect(COMMANDS).toEqual(expect.arrayContaining(['lab1', 'demo', 'collect', 'report', 'canvas']));
});

it.each(COMMANDS)('%s --help prints usage, purpose, options and an example', async (command) => {
  const { stdout, stderr, exitCode } = await runCommand(root, command, '--help');
  expect([exitCode, stderr]).toEqual([0, '']);
  const usageStart = `npm run ${command} --`;
  const [usage = '', purpose = ''] = stdout.split('\n\n');
  expect(usage.startsWith(`${usageStart} `)).toBe(true);
  expect(purpose).toMatch(/^[A-Z].*\.$/s);
  expect(stdout.slice(stdout.indexOf('\nExample:'))).toContain(usageStart);
  const options = stdout.split('\nOptions:\n')[1]?.split('\n\n')[0]?.split('\n') ?? [];
  expect(options.filter((line) => line.startsWith('  --')).length).toBeGreaterThan(0);
  // Every option has a description.
  expect(options.filter((line) => /^ {2}--\S+$/.test(line))).toEqual([]);
});

it('begins with the commands of an ordinary term, and lists each command once', () => {
  const help = aboutTool(['--help']);
  const names = help.match(/(?<=^ {2})\S+/gm);
  expect(names.slice(0, 7).join(' ')).toBe('init setup repositories deadline report oral archive');
  expect(names.toSorted()).toEqual(COMMAND_NAMES.toSorted());
});

it('offers several labs only in commands that take several', () => {
  const oneLab = TERM_COMMANDS.filter(({ run }) => /\blabId\b/.test(String(run)));
  expect(oneLab.map(({ name }) => name)).toEqual(expect.arrayContaining(['similarity', 'confirm']));
  for (const { name, options, example } of oneLab)
    expect(`${options().lab.describe} ${example}`, name).not.toMatch(/\d,\d|labs/);
});
