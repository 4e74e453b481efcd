import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { folderWith, ROSTER, resultFiles } from '../gradebook/folders.ts';
import { POLICY_2020 } from '../gradebook/records.ts';
import { runCommand } from '../run-command.ts';

function term() {
  const folder = folderWith({
    'course.json': POLICY_2020,
    'roster.csv': ROSTER,
    'releases.jsonl': '{"lab":"lab3","by":"ta","at":"2020-05-01T10:00:00Z","reveal":false}\n',
    ...resultFiles({ at: '2020-02-01T10:00:00Z' }),
  });
  const cwd = folderWith({
    'in.csv':
      'Student,ID,SIS User ID,SIS Login ID,Section,Lab 3 (1)\nPoints Possible,,,,,100\nAda,1,1001,ada,A,EX\n',
  });
  return { folder, cwd, run: (line) => runCommand(cwd, ...line.split(' '), '--private', folder) };
}

it('archives with grade archive', async () => {
  const { cwd, run } = term();
  expect((await run('grade archive --to kept')).exitCode).toBe(0);
  expect(readFileSync(join(cwd, 'kept/roster.csv'), 'utf8')).toBe(ROSTER);
});

it('deletes with grade purge only after --yes', async () => {
  const { folder, run } = term();
  const result = join(folder, 'results/lab3/ada/aaaaaaaaaaaa.json');
  for (const [flag, isKept] of [
    ['', true],
    [' --no-yes', true],
    [' --yes', false],
  ]) {
    const { exitCode } = await run(`grade purge --before 2021-01-01${flag}`);
    expect([exitCode, existsSync(result)]).toEqual([0, isKept]);
  }
});

it('reads --labs as --lab, and says so on stderr', async () => {
  expect(await term().run('grade seeds --labs lab3,lab4')).toEqual({
    exitCode: 0,
    stdout: expect.stringContaining('seeds for lab3, lab4.'),
    stderr: '--labs is deprecated: use --lab.',
  });
});

it('exports a student with --export', async () => {
  expect(JSON.parse((await term().run('report student ada --export')).stdout).student.login).toBe('ada');
});

it.each([
  ['', 'EX'],
  [' --replace-ex', '80'],
])('fills an EX cell with report canvas%s: %s', async (flag, cell) => {
  const { cwd, run } = term();
  await run(`report canvas in.csv --out out.csv${flag}`);
  expect(readFileSync(join(cwd, 'out.csv'), 'utf8')).toContain(`ada,A,${cell}`);
});

it.each([
  ['grade seeds --labs 3 --lab 4', 'either --lab or --labs'],
  ['grade purge', 'required argument: before'],
  ['grade batch --yes', 'require `purge`'],
  ['grade batch --audience student', "can't be used with batch"],
  ['handout --out x --date soon', '--date requires a date'],
])('rejects %s', async (line, message) => {
  expect(await term().run(line)).toMatchObject({ exitCode: 2, stderr: expect.stringContaining(message) });
});

it('names deprecated commands in one line of the help, and hides deprecated options', async () => {
  const { stdout } = await term().run('grade --help');
  expect(stdout.match(/.*(archive|purge|--labs|--audience).*/g)).toEqual([
    expect.stringMatching(/^Deprecated: archive, purge/),
  ]);
});
