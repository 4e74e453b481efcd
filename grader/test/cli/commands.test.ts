import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { execute } from '../../src/cli/cli.ts';
import { GENERAL_COMMANDS } from '../../src/cli/commands.ts';
import { TERM_COMMANDS } from '../../src/cli/staff/term/report.ts';
import { COMMAND_NAMES, STAFF_SCRIPTS } from '../../src/course/command-list.ts';
import { TOOL } from '../../src/course/tool.ts';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';

it('every command is in the help, and each one for staff has a script', () => {
  const names = [...GENERAL_COMMANDS, ...TERM_COMMANDS].map(({ name }) => name.split(' ')[0]);
  expect([...names, 'labN'].sort()).toEqual(COMMAND_NAMES.toSorted());
  const { scripts, version } = JSON.parse(
    readFileSync(new URL('../../../package.json', import.meta.url), 'utf8'),
  );
  expect([STAFF_SCRIPTS.filter((name) => !(name in scripts)), version]).toEqual([[], TOOL.version]);
});

it.each(['release --lab 3', 'release -- --lab 3'])('%s releases a lab', async (line) => {
  const run = (name) => (args) => (name === 'release' && args.lab === '3' ? 7 : 0);
  expect(await execute(line.split(' '), (one) => ({ ...one, run: run(one.name) }))).toBe(7);
});

it('answers a misspelled command with the nearest name', async () => {
  await expect(execute(['relase'])).rejects.toThrow('Did you mean release?');
});

it.each([
  ['report release', /Unknown argument: release/],
  ['report upgrade', /Unknown argument: upgrade/],
  ['report student ada', /Unknown arguments: student, ada/],
  ['grade purge', /Submission not found: purge/],
  ['grade archive', /Submission not found: archive/],
  ['grade batch --yes', /Unknown argument: yes/],
  ['grade . --audience student', /Unknown argument: audience/],
  ['lab3 --check --only=', /--only requires a value/],
])('refuses %s, and writes nothing', async (line, message) => {
  const folder = scratchFolder();
  const { exitCode, stdout, stderr } = await runCommand(folder, ...line.split(' '));
  expect([exitCode, stdout, stderr, readdirSync(folder)]).toEqual([
    2,
    '',
    expect.stringMatching(message),
    [],
  ]);
});
