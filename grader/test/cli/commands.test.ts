import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { execute } from '../../src/cli/cli.ts';
import { generalCommands } from '../../src/cli/commands.ts';
import { TERM_COMMANDS } from '../../src/cli/staff/term/report.ts';
import { COMMAND_NAMES, STAFF_SCRIPTS } from '../../src/course/command-list.ts';
import { TOOL } from '../../src/course/tool.ts';

it('every command is in the help, and each one for staff has a script', () => {
  const names = [...generalCommands(execute), ...TERM_COMMANDS].map(({ name }) => name.split(' ')[0]);
  expect([...names, 'labN', 'report'].sort()).toEqual(COMMAND_NAMES.toSorted());
  const { scripts, version } = JSON.parse(
    readFileSync(new URL('../../../package.json', import.meta.url), 'utf8'),
  );
  expect([STAFF_SCRIPTS.filter((name) => !(name in scripts)), version]).toEqual([[], TOOL.version]);
});

it.each(['release --lab 3', 'report release --lab 3', 'release -- --lab 3'])(
  '%s releases a lab',
  async (line) => {
    const run = (name) => (args) => (name === 'release' && args.lab === '3' ? 7 : 0);
    expect(await execute(line.split(' '), (one) => ({ ...one, run: run(one.name) }))).toBe(7);
  },
);

it.each(['relase', 'report relase'])('%s gets the nearest name', async (line) => {
  await expect(execute(line.split(' '))).rejects.toThrow('Did you mean release?');
});
