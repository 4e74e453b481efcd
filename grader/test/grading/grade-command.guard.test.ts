import { createHmac } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { findPrograms } from '../../src/jail/run.ts';
import { Result } from '../../src/judging/result/schema.ts';
import { loadResult, readResultFile } from '../../src/term/gradebook/facts/results/result-file.ts';
import { folderOf, Repository, reference, skeleton } from '../attacks/repository.ts';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';

const root = join(import.meta.dirname, '..', '..', '..');
const DETECTOR = `${folderOf('lab3')}/mon-leader-detector.ts`;
/** One of the files is finished. */
const begun = { ...skeleton('lab3'), [DETECTOR]: reference('lab3')[DETECTOR] ?? '' };
let folder = '';
let good = '';
let same = '';

/** A private folder with two submissions that have the same graded files, and an unreadable one. */
beforeEach(() => {
  folder = scratchFolder();
  const repository = new Repository(join(folder, 'one'));
  good = repository.commit(begun);
  same = repository.commit({ ...begun, [`${folderOf('lab3')}/extra.js`]: 'x' }, { parents: [good] });
  writeFileSync(join(folder, 'broken.bundle'), '# v2 git bundle\ngarbage');
});

const grade = (...args: string[]) => runCommand(folder, 'grade', ...args);

function submissions(...rows: string[]): void {
  const header = 'lab,owner,repository,commit,submittedAt,timeSource,sequence';
  writeFileSync(join(folder, 'submissions.csv'), `\uFEFF${[header, ...rows].join('\r\n')}\r\n`);
}

function readResult(owner: string, commit: string): Result {
  const path = join(folder, 'results', 'lab3', owner, `${commit.slice(0, 12)}.json`);
  return loadResult(path, readResultFile(path));
}

/** The processes in jails of the command with this process id. */
function jailsOf(command: number): string[] {
  return readdirSync('/proc').filter((name) => {
    try {
      return (
        Number(name) > 0 && readFileSync(`/proc/${name}/mountinfo`, 'utf8').includes(`/lab-stage-${command}-`)
      );
    } catch {
      return false;
    }
  });
}

describe('a batch', { tags: ['jail'] }, () => {
  it('grades readable submissions, reports the others, and reuses results', async () => {
    const rows = [
      `lab3,anna,one,${good},2026-02-01T10:00:00Z,push,1`,
      `lab3,anna,one,${same},2026-02-02T11:00:00Z,workflow,2`,
      `lab3,anna,one,${same},2026-02-02T10:00:00Z,staff,2`,
      `lab3,bert,broken.bundle,${good},,,1`,
      `lab3,carl,missing,${good},,,1`,
      `lab3,finn,one,${'f'.repeat(40)},,,1`,
      `lab3,dora,plain,${good},,,1`,
      'lab3,emil,copy,,2026-02-01T10:00:00Z,staff,1',
    ];
    // The same code with other line ends and spaces.
    const copied = String(begun[DETECTOR]).replaceAll('\n', ' \r\n');
    for (const [path, content] of Object.entries({ ...begun, [DETECTOR]: copied })) {
      mkdirSync(join(folder, 'copy', path, '..'), { recursive: true });
      writeFileSync(join(folder, 'copy', path), String(content));
    }
    mkdirSync(join(folder, 'plain'), { recursive: true });
    for (const [path, content] of Object.entries(begun)) {
      mkdirSync(join(folder, 'plain', path, '..'), { recursive: true });
      writeFileSync(join(folder, 'plain', path), String(content));
    }
    submissions(...rows);
    // Both submissions of anna start at once; one waits for the result of the other.
    const first = await grade('batch', '--private', '.', '--lab', 'lab3', '--jobs', '2');
    expect(first.stderr).toBe('');
    expect(first.stdout).toMatch(/\d\/7 {2}lab3 {2}anna {2}\w{12} {2}\d+ of 100 {2}\d/);
    expect(first.stdout).toMatch(/\d\/7 {2}lab3 {2}anna {2}\w{12} {2}\d+ of 100 \(same files\)/);
    expect(first.stdout).toContain('3 graded, 1 with the same files as another, 0 already graded, 3 failed');
    expect(first.stdout).toMatch(/Needs attention: lab3 bert .*can't be read/);
    expect(first.stdout).toMatch(/Needs attention: lab3 carl .*Repository, bundle or folder not found/);
    expect(first.stdout).toMatch(
      /Needs attention: lab3 dora .*plain is a plain folder, which has no commits/,
    );
    expect(first.stdout).toContain('Needs attention: lab3, identical submissions: anna, emil');
    expect(readdirSync(join(folder, 'results', 'lab3'))).toEqual(['anna', 'bert', 'emil']);
    expect(first.exitCode).toBe(1);

    const [one, two] = [readResult('anna', good), readResult('anna', same)];
    // The more trusted of two times for the same commit counts.
    expect(two.grading).toMatchObject({ submittedAt: '2026-02-02T10:00:00Z', timeSource: 'staff' });
    expect(two.flags).toEqual([`not graded: ${folderOf('lab3')}/extra.js`]);
    expect({ ...two, flags: [], submission: one.submission, grading: undefined }).toEqual({
      ...one,
      grading: undefined,
    });
    expect(one.unofficial).toEqual([]);
    expect(one.grading).toMatchObject({
      owner: 'anna',
      commit: good,
      sandbox: 'bubblewrap',
      timeSource: 'push',
    });
    const { lab3 } = JSON.parse(readFileSync(join(folder, 'seeds.json'), 'utf8'));
    expect(one.grading?.seeds).toEqual([one.seed, ...lab3]);
    expect(readResult('bert', good).points).toBe(0);

    // Results are reused, and a new time is added to them.
    submissions(rows[0] ?? '', `lab3,anna,one,${same},2026-02-03T11:00:00+01:00,staff,2`);
    const second = await grade('batch', '--private', '.', '--lab', 'lab3');
    expect(second.stdout).toMatch(/^2 submissions: 0 graded, 0 with .*, 2 already graded/);
    expect(second.exitCode).toBe(0);
    expect(readResult('anna', same).grading).toMatchObject({
      submittedAt: '2026-02-03T10:00:00Z',
      timeSource: 'staff',
    });
  });

  it('keeps one result per plain folder, for its current files', async () => {
    const writeSubmission = (name: string, text: string) => {
      const path = join(folder, 'folders', name, folderOf('lab3'));
      mkdirSync(path, { recursive: true });
      writeFileSync(join(path, 'mon-leader-detector.ts'), text);
    };
    const batch = (...rows: string[]) => {
      submissions(...rows);
      return grade('batch', '--private', '.', '--lab', 'lab3', '--out', 'of-folders');
    };
    const results = () => {
      const path = join(folder, 'of-folders', 'lab3', 'ada');
      return readdirSync(path)
        .filter((name) => name.endsWith('.json'))
        .map((name) => Result.parse(JSON.parse(readFileSync(join(path, name), 'utf8'))))
        .map(({ grading }) => [grading!.folder, grading!.submittedAt, grading!.hashes.files]);
    };
    writeSubmission('v1', 'export class {');
    writeSubmission('v2', 'export class {{');
    const v1 = 'lab3,ada,folders/v1/,,2026-02-01T11:00:00+01:00,staff,1';
    const v2 = 'lab3,ada,folders/v2,,2026-02-03T10:00:00Z,staff,2';
    expect((await batch(v1, v2)).stderr).toBe('');
    const before = results().sort();
    expect(before.map(([name, at]) => [name, at])).toEqual([
      ['folders/v1', '2026-02-01T10:00:00Z'],
      ['folders/v2', '2026-02-03T10:00:00Z'],
    ]);
    writeSubmission('v2', 'export class {{{');
    await batch(v1, v2.replace('02-03', '02-04'));
    const [first, second] = results().sort();
    expect(first).toEqual(before[0]);
    expect(second!.slice(0, 2)).toEqual(['folders/v2', '2026-02-04T10:00:00Z']);
    expect(second![2]).not.toBe(before[1]![2]);
  });

  it('leaves no process or partial file when it is killed, and can resume', async ({ task }) => {
    const repository = new Repository(join(folder, 'others'));
    const unfinished = repository.commit(skeleton('lab3'));
    const path = `${folderOf('lab3')}/mon-leader-detector.ts`;
    const wrong = repository.commit(
      { ...skeleton('lab3'), [path]: 'export class {' },
      { parents: [unfinished] },
    );
    const owners = ['ida', 'jon', 'kim'];
    submissions(...owners.map((owner, i) => `lab3,${owner},others,${i === 0 ? wrong : unfinished},,,1`));
    const args = ['batch', '--private', '.', '--lab', 'lab3', '--jobs', '2'];
    const killed = execa(process.execPath, [join(root, 'grader/bin/run.mjs'), 'grade', ...args], {
      cwd: folder,
      reject: false,
    });
    const pid = killed.pid ?? 0;
    killed.stdout.on('data', (text: Buffer) => {
      if (text.toString().includes('1/3')) killed.kill('SIGKILL');
    });
    await killed;
    const commitOf = (owner: string) => (owner === 'ida' ? wrong : unfinished);
    const written = owners.filter((owner) =>
      existsSync(join(folder, 'results', 'lab3', owner, `${commitOf(owner).slice(0, 12)}.json`)),
    );
    expect(written.length).toBeGreaterThan(0);
    for (const owner of written) expect(readResult(owner, commitOf(owner)).points).toBe(0);
    await vi.waitFor(() => expect(jailsOf(pid)).toEqual([]), { timeout: task.timeout });

    const again = await grade(...args);
    expect([again.exitCode, again.stderr]).toEqual([0, '']);
    // The two unfinished submissions have the same files, so only one is graded.
    const graded = Number(!written.includes('ida')) + Number(!written.some((owner) => owner !== 'ida'));
    expect(again.stdout).toContain(
      `${graded} graded, ${3 - written.length - graded} with the same files as another, ${written.length} already graded`,
    );
    expect(readdirSync(tmpdir()).filter((name) => name.startsWith(`lab-stage-${pid}-`))).toEqual([]);
  });

  it('grades nothing if submissions.csv has invalid rows, and lists them all', async () => {
    submissions(
      `lab9,anna,one,${good},,,1`,
      `lab3,../../etc,one,${good},,,1`,
      `lab3,dora,one,${good.slice(0, 7)},,,1`,
      `lab3,emil,,${good},yesterday,push,1`,
      `lab3,anna,one,${good},,,1`,
      `lab3,ANNA,one,${good},,,1`,
      'lab3,fred,one,,2026-02-01T10:00:00Z,push,1',
    );
    const before = readdirSync(folder).sort();
    const { stdout, stderr, exitCode } = await grade('batch', '--private', '.');
    expect([stdout, exitCode]).toEqual(['', 2]);
    expect(stderr.split('\n')).toEqual([
      expect.stringMatching(/row 2: .*lab9/),
      expect.stringMatching(/row 3: .*\.\.\/\.\.\/etc/),
      expect.stringMatching(/row 5: .*yesterday/),
      expect.stringMatching(/row 7: .* row 6/),
      expect.stringMatching(/row 4: .*commit/),
      expect.stringMatching(/row 8: .*commit/),
      'Nothing was graded.',
    ]);
    expect(readdirSync(folder).sort()).toEqual(before);
  });

  it('prints pseudonyms, and requires existing seeds for a shard', async () => {
    submissions(`lab3,anna,one,${good},,,1`, `lab3,carl,missing,${good},,,1`);
    const args = ['batch', '--private', '.', '--lab', 'lab3', '--shard'];
    const key = 'ab'.repeat(32);
    writeFileSync(join(folder, 'seeds.json'), '{"lab3":[7]}');
    expect((await grade(...args, '2/2', '--pseudonyms', '--out', 'shard')).stdout).toMatch(
      /no key for pseudonyms.*grade -- seeds/s,
    );
    writeFileSync(join(folder, 'seeds.json'), JSON.stringify({ lab3: [7], pseudonyms: key }));
    expect((await grade(...args, '3/2')).stderr).toMatch(/--shard requires .*2\/5/);
    const carl = await grade(...args, '2/2', '--pseudonyms', '--out', 'shard');
    expect(carl.stdout).not.toMatch(/carl|missing/);
    expect(carl.stdout).not.toContain(good.slice(0, 7));
    const [, name] = /lab3 {2}(s-[0-9a-f]{8}) {2}/.exec(carl.stdout) ?? [];
    const mac = createHmac('sha256', Buffer.from(key, 'hex')).update('carl').digest('hex');
    expect(name).toBe(`s-${mac.slice(0, 8)}`);
    expect(readFileSync(join(folder, 'shard', 'pseudonyms.csv'), 'utf8')).toBe(
      `pseudonym,owner\n${name},carl\n`,
    );
    rmSync(join(folder, 'seeds.json'));
    expect((await grade(...args, '1/2')).stderr).toMatch(/no secret seeds for lab3.*grade -- seeds/);
    expect(existsSync(join(folder, 'seeds.json'))).toBe(false);
  });
});

describe('one submission', { tags: ['jail'] }, () => {
  beforeEach(() => {
    new Repository(join(folder, 'begun')).commit(skeleton('lab3'));
  });

  it('is unofficial without the jail', async () => {
    const args = ['begun', '--lab', 'lab3', '--sandbox', 'none', '--private', folder];
    const { stdout, exitCode } = await grade(...args, '--json');
    const result = Result.parse(JSON.parse(stdout));
    expect(exitCode).toBe(1);
    expect(result.unofficial).toEqual(['graded without the jail (--sandbox=none)']);
    expect(result.submission.folder).toBe(`begun/${folderOf('lab3')}`);
  });

  it.each(['begun --lab lab3', 'doctor'])('says once that the jail does not work: %s', async (args) => {
    const programs = findPrograms();
    if ('missing' in programs) throw new Error('bubblewrap is missing');
    // A namespace in which no further namespace can be created.
    const none = ['--dev-bind', '/', '/', '--unshare-user', '--disable-userns', '--uid', '1000'];
    const command = [
      ...none,
      process.execPath,
      join(root, 'grader/bin/run.mjs'),
      'grade',
      ...args.split(' '),
    ];
    const { stdout, stderr, exitCode } = await execa(programs.bwrap, command, { cwd: folder, reject: false });
    expect([stdout, exitCode]).toEqual(['', 2]);
    expect(stderr).toMatch(/The jail does not work/);
    expect(stderr.match(/bwrap:/g)).toHaveLength(1);
    expect(stderr).not.toContain('--sandbox');
  });

  it("does not stop the others if it can't be graded", async () => {
    const broken = new Repository(join(folder, 'broken'));
    const path = `${folderOf('lab3')}/mon-leader-detector.ts`;
    broken.commit({ ...skeleton('lab3'), [path]: 'export class {' });
    // A file where the folder of the first result should be.
    mkdirSync(join(folder, 'written', 'lab3'), { recursive: true });
    writeFileSync(join(folder, 'written', 'lab3', 'begun'), '');
    cpSync(join(folder, 'broken'), join(folder, 'begun'), { recursive: true });
    const args = ['begun', 'broken', '--lab', 'lab3', '--sandbox', 'none', '--private', folder];
    const { stderr, exitCode } = await grade(...args, '--out', 'written');
    expect(exitCode).toBe(2);
    expect(stderr).toMatch(/^begun could not be graded: /m);
    const [name = ''] = readdirSync(join(folder, 'written', 'lab3', 'broken'));
    const written = JSON.parse(readFileSync(join(folder, 'written', 'lab3', 'broken', name), 'utf8'));
    expect(Result.parse(written).problems[0]?.kind).toBe('syntax');
  });

  it('is rejected in one line if it is missing or options conflict', async () => {
    for (const args of [
      ['nowhere'],
      ['x'.repeat(5000)],
      ['begun', '--lab', 'lab3,x'],
      ['begun', '--shard', '1/2'],
      ['batch', 'begun'],
      [],
    ]) {
      const { stdout, stderr, exitCode } = await grade(...args);
      expect([stdout, exitCode], args.join(' ')).toEqual(['', 2]);
      expect(stderr.split('\n').length, stderr).toBe(1);
    }
  });
});
