import { existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';

import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, it } from 'vitest';
import { folderWith, ROSTER, resultFiles } from '../gradebook/folders.ts';
import { oslo, POLICY_2020 } from '../gradebook/records.ts';
import { runCommand } from '../run-command.ts';

const program = join(import.meta.dirname, '..', '..', 'bin', 'run.mjs');
const run = (...args: string[]) => runCommand(process.cwd(), ...args);

describe('npm run report', () => {
  it('covers a term: report, adjustment, release, Canvas scores, archive', async () => {
    const folder = folderWith({
      'course.json': POLICY_2020,
      'roster.csv': ROSTER,
      'canvas.csv':
        'Student,ID,SIS User ID,SIS Login ID,Section,Lab 3 (503)\n    Points Possible,,,,,100\nA,5,1001,,A,\n',
      ...resultFiles({ at: oslo('2020-02-20T12:00'), points: 80 }),
    });
    const text = (...path: string[]) => readFileSync(join(folder, ...path), 'utf8');
    const succeed = async (...args: string[]) => {
      const { exitCode, stdout, stderr } = await run(...args, '--private', folder);
      expect([exitCode, stderr], args.join(' ')).toEqual([0, '']);
      return stdout;
    };
    expect(await succeed('report')).toContain(join(folder, 'report', 'index.html'));
    expect(text('report', 'students', 'ada.html')).toContain('Ada Lovelace');
    expect(text('report', 'ledgers', 'ada.txt')).toContain('5 days left');

    const change = ['--student', 'ada', '--kind', 'points', '--lab', '3', '--value', '-5'];
    expect(await succeed('adjust', ...change, '--reason', 'agreed', '--by', 'ta')).toContain('a1');
    expect(await succeed('release', '--lab', '3', '--by', 'ta')).toMatch(/^ta released lab3/);

    const filled = join(folder, 'filled.csv');
    await succeed('canvas', join(folder, 'canvas.csv'), '--out', filled);
    expect(text('filled.csv')).toContain('A,5,1001,,A,75\n');

    const exported = JSON.parse(await succeed('student', 'ada'));
    expect(exported.adjustments).toMatchObject([{ id: expect.stringMatching(/^a1-/), value: '-5' }]);
    await succeed('archive', '--to', join(folder, 'archive', '2020'));
    expect(existsSync(join(folder, 'archive', '2020', 'SHA256SUMS'))).toBe(true);
    const purge = ['purge', '--before', '2020-01-01', '--yes'];
    expect(await run(...purge, '--private', folder)).toMatchObject({
      exitCode: 1,
      stdout: expect.stringMatching(/canvas\.csv.*filled\.csv/s),
    });
    for (const name of ['canvas.csv', 'filled.csv']) rmSync(join(folder, name));
    await succeed(...purge);
    expect(existsSync(join(folder, 'archive', '2020'))).toBe(true);
    expect(await succeed('slip', '--student', 'ada', '--at', '2020-04-17T12:00')).toMatch(
      /Lab 3 .*20 February 2020 12:00/,
    );
  });

  it('adjusts the points of all members of a group, and prints the new scores', async () => {
    const folder = folderWith({
      'course.json': POLICY_2020,
      'roster.csv': ROSTER,
      'groups.csv': 'lab,group,login\nlab4,North,ada\nlab4,North,bob\n',
      ...resultFiles({ lab: 'lab4', owner: 'North', at: oslo('2020-02-20T12:00'), points: 80 }),
    });
    const change = ['--student', 'north', '--lab', '4', '--points', '+5', '--reason', 'r', '--by', 'ta'];
    const { stdout, stderr } = await run('adjust', ...change, '--private', folder);
    expect(stderr).toBe('');
    expect(stdout.replace(/-[0-9a-f]{8}(?=:)/g, '').split('\n')).toEqual([
      'Recorded as a1: points +5 in lab4 for ada',
      'Recorded as a2: points +5 in lab4 for bob',
      'ada, bob, lab4: score 80 points → 85 points',
      expect.stringMatching(/^ada, bob: lab grade [\d.]+ → [\d.]+/),
      '',
      expect.stringMatching(/^Next: /),
      expect.stringContaining('npm run deadline'),
    ]);
  });

  it('writes the same bytes in any folder, language and time zone', async () => {
    const folder = folderWith({
      'course.json': POLICY_2020,
      'roster.csv': `${ROSTER}Åse Ærlig,1004,ase,,\nÖrjan,1005,orjan,,\n`,
      'adjustments.csv': 'id,login,lab,kind,value,reason,by,at\n1,ada,lab3,points,-2.5,r,ta,2020-05-01\n',
      ...resultFiles(
        { at: oslo('2020-03-29T23:30'), points: 80 },
        { lab: 'lab1', owner: 'bob', commit: 'b'.repeat(40), at: oslo('2020-01-24T00:10'), points: 61 },
      ),
    });
    const report = async (name: string, env: Record<string, string>) => {
      const out = join(folder, name);
      const args = [program, 'report', '--private', folder, '--out', out];
      const { exitCode } = await execa(process.execPath, args, { env, reject: false });
      expect(exitCode).toBe(0);
      return readdirSync(out, { recursive: true, encoding: 'utf8' })
        .filter((file) => statSync(join(out, file)).isFile())
        .sort()
        .map((file) => [file, readFileSync(join(out, file), 'utf8')]);
    };
    const here = await report('here', { TZ: 'UTC', LANG: 'C', LC_ALL: 'C' });
    const there = await report('there', {
      TZ: 'Pacific/Auckland',
      LANG: 'nb_NO.UTF-8',
      LC_ALL: 'nb_NO.UTF-8',
    });
    expect(here.length).toBeGreaterThan(15);
    expect(there).toEqual(here);
  });
});

describe('invalid input', () => {
  const ofTerm = (roster = ROSTER) =>
    folderWith({ 'course.json': POLICY_2020, 'roster.csv': roster, file: 'x', ...resultFiles({}) });

  it.each<[string, RegExp]>([
    ['report --private FOLDER/nowhere', /nowhere/],
    ['report --private FOLDER --out FOLDER/file', /file.*ENOTDIR/],
    [`report --private FOLDER --out ${import.meta.dirname}/x`, /inside the repository/],
    ['adjust --private FOLDER --student ada', /--help/],
    ['student ada --private FOLDER --out FOLDER/results', /results is a folder/],
    ['report whatever --private FOLDER', /whatever/],
    ['slip --private FOLDER', /student/],
    ['slip --private FOLDER --student ada --at soon', /--at .*"soon"/],
    ['grade merge FOLDER/results --out /proc/x', /\/proc\/x.*ENOENT/],
  ])('exits with 2 and a message: %s', async (line, message) => {
    const folder = ofTerm();
    const { exitCode, stdout, stderr } = await run(...line.replaceAll('FOLDER', folder).split(' '));
    expect(stderr).toMatch(message);
    expect([exitCode, stdout]).toEqual([2, '']);
    expect(readdirSync(folder).sort()).toEqual(['course.json', 'file', 'results', 'roster.csv']);
  });

  it('in a table is reported with both rows, and no report is written', async () => {
    const folder = ofTerm(`${ROSTER}Again,1009,ADA,,\n`);
    const { exitCode, stderr } = await run('report', '--private', folder);
    expect(exitCode).toBe(2);
    expect(stderr).toMatch(/roster\.csv, row 5: .*ada.* row 2/);
    expect(existsSync(join(folder, 'report'))).toBe(false);
  });
});
