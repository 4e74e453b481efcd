import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { execute } from '../../src/cli/cli.ts';
import { GENERAL_COMMANDS } from '../../src/cli/commands.ts';
import { TERM_COMMANDS } from '../../src/cli/staff/term/report.ts';
import { labCommands } from '../../src/cli/student/lab.ts';
import { idleOptions, refusedOptions } from '../../src/cli/student/lacking-options.ts';
import { readLab } from '../../src/course/catalogue.ts';
import { COMMAND_NAMES, ORDINARY_TERM } from '../../src/course/command-list.ts';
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

const commandsIn = (help: string) => help.match(/(?<=^ {2})\S+/gm);

it.each(['--help', 'help'])('%s lists the commands of an ordinary term, and names --all', async (word) => {
  const { stdout } = await runCommand(root, word);
  expect(commandsIn(stdout).join(' ')).toBe(
    'init setup handout repositories deadline enter adjust similarity oral report archive',
  );
  expect(stdout).toContain('--help --all');
});

it.each(['--help --all', '--all --help', 'help --all'])('%s lists each command once', async (line) => {
  const { stdout } = await runCommand(root, ...line.split(' '));
  expect(commandsIn(stdout).slice(0, ORDINARY_TERM.length)).toEqual(ORDINARY_TERM);
  expect(commandsIn(stdout).toSorted()).toEqual(COMMAND_NAMES.toSorted());
});

const optionsIn = (help: string) => help.split('\nExample:')[0].match(/(?<=^ {2}--)\S+/gm) ?? [];
const mentionedIn = (text: string) => text.match(/(?<=--)[a-z][\w-]*/g) ?? [];

it.each([...GENERAL_COMMANDS, ...TERM_COMMANDS])(
  'the help of $name lists all its options, the ordinary ones first',
  async ({ name, options, example }) => {
    const [word, ...positionals] = name.match(/[\w-]+/g);
    const { stdout } = await runCommand(root, word, '--help');
    const declared = Object.keys(options()).filter((key) => !positionals.includes(key));
    expect(optionsIn(stdout).toSorted()).toEqual([...declared, 'help'].toSorted());

    const [first, others] = stdout.split('\nOther options:\n');
    const ordinary = optionsIn(first).filter((key) => key !== 'help');
    const required = declared.filter((key) => options()[key].demandOption);
    expect(ordinary).toEqual(expect.arrayContaining([...required, ...mentionedIn(example)]));
    // A few options need no order.
    expect(ordinary.length).toBeLessThanOrEqual(others === undefined ? 3 : 6);
  },
);

/** With what each option needs, so that only the lab can refuse it. */
const LAB_OPTIONS = {
  cluster: '--cluster',
  nodes: '--cluster --nodes 3',
  load: '--cluster --load',
  explore: '--explore',
  from: '--explore --from x',
  serve: '--serve http 8080',
  quiz: '--quiz',
};
const parse = (line: string) => execute(line.split(' '), (one) => ({ ...one, run: () => 0 }));

it.each([
  [1, 'cluster nodes load serve', ''],
  [2, 'cluster nodes load explore from quiz', 'deep'],
  [3, 'load serve', ''],
  [4, 'load serve', ''],
  [5, 'serve', ''],
  [6, 'serve', ''],
  [7, 'serve', ''],
])('lab%i lacks %s: its help leaves them out, and it says why it refuses them', async (lab, lacks, idle) => {
  const [refused, name] = [lacks.split(' '), `lab${lab}`];
  const { stdout } = await runCommand(root, name, '--help');
  const declared = Object.keys(
    labCommands()
      .find((one) => one.name === name)
      .options(),
  );
  const listed = [...declared.filter((key) => !refused.includes(key) && key !== idle), 'help'];
  expect(optionsIn(stdout).toSorted()).toEqual(listed.toSorted());
  expect(listed).toEqual(expect.arrayContaining(mentionedIn(stdout)));
  expect(optionsIn(stdout).slice(0, 3)).toEqual(['example', 'check', 'watch']);

  for (const [key, typed] of Object.entries(LAB_OPTIONS)) {
    if (!refused.includes(key)) expect(await parse(`${name} ${typed}`), key).toBe(0);
    else
      for (const line of [typed, typed.slice(typed.lastIndexOf('--'))])
        await expect(parse(`${name} ${line}`), line).rejects.toThrow(
          new RegExp(`is not available\\. Lab ${lab} (has no|can't) `),
        );
  }
  if (idle !== '') expect(await parse(`${name} --check --${idle}`)).toBe(0);
});

it('recommends only options that the lab has', async () => {
  await expect(parse('lab2 --watch')).rejects.toThrow('--watch requires --check:');
  await expect(parse('lab4 --watch')).rejects.toThrow('--watch requires --check or --explore:');
});

it('runs a practice node as a cluster in a lab that has none', async () => {
  expect(await parse('lab1 --cluster --open --impl tutorial')).toBe(0);
});

it('derives what a lab lacks from the parts and checks that it has left', () => {
  const lab = readLab(1);
  const parts = lab.manifest.parts.filter(({ mode }) => mode === 'promises');
  const expected = lab.expected.filter(({ part, kind }) => part === parts[0].id && kind === 'example');
  const short = {
    ...lab,
    expected,
    manifest: { ...lab.manifest, parts, example: undefined, folder: 'lab1-x' },
  };
  expect([...refusedOptions(short).keys()]).toEqual(expect.arrayContaining(['example', 'explore', 'quiz']));
  expect(idleOptions(short)).toEqual(['runs', 'deep']);
});

it('offers several labs only in commands that take several', () => {
  const oneLab = TERM_COMMANDS.filter(({ run }) => /\blabId\b/.test(String(run)));
  expect(oneLab.map(({ name }) => name)).toEqual(expect.arrayContaining(['similarity', 'confirm']));
  for (const { name, options, example } of oneLab)
    expect(`${options().lab.describe} ${example}`, name).not.toMatch(/\d,\d|labs/);
});
