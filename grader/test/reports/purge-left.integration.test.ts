// @module-tag bash
import { execSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { git } from '../../src/git.ts';
import { folderWith, ROSTER, resultFiles, writeInto } from '../gradebook/folders.ts';
import { POLICY_2020 } from '../gradebook/records.ts';
import { runCommand } from '../run-command.ts';

const [A, B] = ['a'.repeat(40), 'b'.repeat(40)];
const [EARLY, PART, WHOLE] = ['2019-01-01', '2020-03-01', '2021-01-01'];
const TERM = {
  'course.json': POLICY_2020,
  'roster.csv': ROSTER,
  'submissions.csv': `lab,owner,repository,commit,submittedAt,timeSource,sequence
lab1,ada,by-mail/ada,${A},2020-01-20T10:00:00Z,push,0
lab1,bob,by-mail/bob,${B},2020-06-20T10:00:00Z,push,0
`,
  'starter-code/lab1/0123456789ab.json': '{}',
  'by-mail/ada/work.ts': 'x',
  'by-mail/bob/work.ts': 'x',
  ...resultFiles(
    { lab: 'lab1', at: '2020-01-20T10:00:00Z' },
    { lab: 'lab1', owner: 'bob', commit: B, at: '2020-06-20T10:00:00Z' },
  ),
};

const run = (folder: string, ...args: string[]) => runCommand(folder, ...args, '--private', folder);
const purge = (folder: string, before: string) => run(folder, 'purge', '--before', before, '--yes');

function commitAll(folder: string, date = '2020-07-01T10:00:00Z'): void {
  git(folder, ['init', '-q']);
  git(folder, ['add', '-A']);
  git(
    folder,
    ['-c', 'user.name=ta', '-c', 'user.email=ta@localhost', 'commit', '-qm', 'Save', '--allow-empty'],
    {
      env: { GIT_COMMITTER_DATE: date },
    },
  );
}

/** Each purge fails until the printed commands have run. Returns what the first one printed. */
async function purgeAndFollow(folder: string, before: string): Promise<string> {
  const first = await purge(folder, before);
  expect([first.exitCode, first.stdout]).toEqual([1, expect.not.stringContaining('Deleted')]);
  expect((await purge(folder, before)).exitCode).toBe(1);
  for (const command of first.stdout.match(/^ {2}rm .*/gm)) execSync(command);
  expect(await purge(folder, before)).toMatchObject({ exitCode: 0 });
  expect(existsSync(join(folder, 'by-mail/bob'))).toBe(before === PART);
  return first.stdout;
}

describe.each([PART, WHOLE])('a purge before %s', (before) => {
  it("deletes the tool's own copies, and says so", async () => {
    const copies = [
      'exports/moodle.csv',
      'export-filled.csv',
      'roster.csv.99.scratch',
      'report-a1B2c3/new/x',
      'report-d4E5f6/old/x',
      'archive/2020-07-01.99.scratch/roster.csv',
      '.export-filled.csv.written',
      'moved-aside-1/.gitignore',
      'oral/moved-aside-2/.gitignore',
    ];
    const folder = folderWith({ ...TERM, ...Object.fromEntries(copies.map((path) => [path, 'ada'])) });
    git(folder, ['init', '-q']);
    expect(await purge(folder, before)).toMatchObject({
      exitCode: 0,
      stdout: expect.stringMatching(/\nDeleted\.\s*$/),
    });
    expect(copies.filter((path) => existsSync(join(folder, path)))).toEqual([]);
  });

  it("keeps someone's folder whose name only looks like that of a copy", async () => {
    const folder = folderWith({ ...TERM, 'exams-spring/old/a.txt': 'mine' });
    expect((await purge(folder, before)).stdout).toContain('exams-spring');
    expect(existsSync(join(folder, 'exams-spring/old/a.txt'))).toBe(true);
  });

  it("names each file that it doesn't know", async () => {
    const unknown = [
      'submissions.zip',
      'roster.csv~',
      '.roster.csv.swp',
      "Ada's mail/a.txt",
      'by-mail/b.zip',
    ];
    const folder = folderWith({ ...TERM, ...Object.fromEntries(unknown.map((path) => [path, 'ada'])) });
    await purgeAndFollow(folder, before);
    expect(unknown.filter((path) => existsSync(join(folder, path)))).toEqual([]);
  });

  it("names git's history and its remote", async () => {
    const folder = folderWith(TERM);
    commitAll(folder);
    git(folder, ['remote', 'add', 'origin', 'https://ta:secret@localhost/term.git']);
    expect(await purgeAndFollow(folder, before)).toContain('  https://localhost/term.git');
    commitAll(folder);
    expect((await purge(folder, before)).exitCode).toBe(0);
  });

  it('names the history of a repository around the folder', async () => {
    const top = folderWith({});
    writeInto(join(top, 'term'), TERM);
    commitAll(top);
    expect(await purgeAndFollow(join(top, 'term'), before)).toContain('outside the private folder');
  });
});

it('leaves the history alone if it has nothing that old', async () => {
  const folder = folderWith(TERM);
  commitAll(folder);
  writeInto(folder, { 'roster.csv': `${ROSTER}\n` });
  commitAll(folder);
  expect((await purge(folder, EARLY)).exitCode).toBe(0);
});

it('archives into the private folder, where a purge of a part names the archive', async () => {
  const folder = folderWith(TERM);
  expect((await run(folder, 'archive')).exitCode).toBe(0);
  expect(readdirSync(join(folder, 'archive'))).toHaveLength(1);
  writeInto(folder, { 'oral/marking.csv': 'packet\n', 'oral/marking (1).csv': 'ada' });
  expect(await purgeAndFollow(folder, PART)).toMatch(/marking \(1\)\.csv.*These archives/s);
});

it('names a clone that has both old and new work', async () => {
  const folder = folderWith(TERM);
  const clone = join(folder, 'by-mail/bob');
  for (const day of ['01-01', '02-01', '06-20']) commitAll(clone, `2020-${day}T10:00:00Z`);
  expect((await purge(folder, '2020-01-25')).exitCode).toBe(0);
  expect(await purge(folder, PART)).toMatchObject({
    exitCode: 1,
    stdout: expect.stringContaining('by-mail/bob'),
  });
});
