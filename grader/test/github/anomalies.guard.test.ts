import { appendFileSync, cpSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { collectCommand } from '../../src/cli/staff/term/collect.ts';
import { git, line } from '../../src/git.ts';
import { openAnomalies } from '../../src/term/gradebook/decisions/confirm.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { confirm } from '../gradebook/confirm.ts';
import { folderWith, writeInto } from '../gradebook/folders.ts';
import { course2020, POLICY_2020 } from '../gradebook/records.ts';
import { root } from '../handout/handout.ts';
import { runCommand } from '../run-command.ts';
import { FakeGitHub } from './server.ts';

const LAB = 'skeletons/lab3-failure-detector';
const FILE = `${LAB}/leader-node.ts`;
let github: FakeGitHub;
let folder = '';
let printed = '';

beforeEach(async () => {
  github = new FakeGitHub(['ann', 'bob', 'ann-b']);
  await github.start();
  folder = folderWith({ 'roster.csv': 'login,studentId\nann,1\n', 'course.json': POLICY_2020 });
  printed = '';
  vi.spyOn(console, 'log').mockImplementation((text) => {
    printed += `${text}\n`;
  });
});
afterEach(async () => {
  vi.restoreAllMocks();
  await github.stop();
});

/** Creates a repository with starter code. Returns a function that pushes a new version of a file, based on `main`. */
function repository(name: string) {
  const bare = github.create(name).folder;
  const tree = folderWith({});
  cpSync(join(root, LAB), join(tree, LAB), { recursive: true });
  let day = 10;
  const run = (...args: string[]) =>
    line(
      git(
        tree,
        [
          `--git-dir=${bare}`,
          '--work-tree=.',
          '-c',
          'user.name=s',
          '-c',
          'user.email=s@example.invalid',
          ...args,
        ],
        { env: { GIT_COMMITTER_DATE: `2020-02-${day}T10:00:00Z` } },
      ),
    );
  run('add', '-A');
  run('commit', '-qm', 'start');
  return (branch = 'main', path = FILE) => {
    writeInto(tree, { [path]: `export const version = '${name} ${++day}';\n` });
    run('add', '-A');
    run(
      'update-ref',
      `refs/heads/${branch}`,
      run('commit-tree', '-p', 'main', '-m', 'work', run('write-tree')),
    );
  };
}

const book = () => readBook(folder, course2020);
const collect = () =>
  collectCommand(course2020, { org: 'course', labs: [3], private: folder }, github.variables);
const found = (login = 'ann') =>
  openAnomalies(book(), login, 'lab3').map(
    ({ kind, isBlocking }) => `${isBlocking ? 'held' : 'shown'} ${kind}`,
  );
const rowCount = (owner = 'ann') => book().rowsOf('lab3', owner).length;
/** Runs the first `enter` command that was printed, with a time in place of its placeholder. */
async function enterAsPrinted() {
  const words = / enter -- (.*)/.exec(printed)[1].replace("'YYYY-MM-DD HH:MM'", '2020-02-11T10:00:00Z');
  expect((await runCommand(folder, 'enter', ...words.split(' '))).exitCode).toBe(0);
}

describe('what collect finds', () => {
  it('accepts starter code and empty repositories, and tells similar logins apart', async () => {
    writeInto(folder, { 'roster.csv': 'login\nann\nbob\nann-b\n' });
    repository('lab3-ann')('notes', 'skeletons/lab4-paxos/leader-node.ts');
    repository('lab3-ann-1');
    repository('lab3-ann-b')();
    github.create('lab3-bob');
    expect(await collect(), printed).toBe(0);
  });

  it('holds back a student without a repository until staff confirm, and again for a new reason', async () => {
    expect(await collect()).toBe(1);
    expect(found()).toEqual(['held missing-repository']);
    confirm(book(), ['ann'], { lab: 'lab3', reason: 'absent', by: 'ta', at: '2020-03-01' });
    expect(await collect()).toBe(0);
    repository('lab3-ann')('main', 'src/leader-node.ts');
    await collect();
    expect(found()).toEqual(['held wrong-folder']);
    appendFileSync(join(folder, 'roster.csv'), 'bob,2\n');
    expect(found('bob')).toEqual(['held not-collected']);
  });

  it('reports a second repository, and collects it once staff assign it', async () => {
    repository('lab3-ann');
    repository('lab3-ann-1')();
    await collect();
    expect(found()).toEqual(['held second-repository']);
    await enterAsPrinted();
    expect(found()).toEqual(['held not-collected']);
    expect([await collect(), rowCount()]).toEqual([0, 1]);
  });

  it('reports work on another branch, with a command that makes it count', async () => {
    repository('lab3-ann')('master');
    await collect();
    expect(found()).toEqual(['shown other-branch']);
    await enterAsPrinted();
    expect([await collect(), rowCount()]).toEqual([0, 1]);
  });

  it('notes older and newer branches beside a submission, and asks nothing before grading', async () => {
    const push = repository('lab3-ann');
    push('attempt');
    push();
    expect(await collect()).toBe(0);
    push('better');
    expect(await collect()).toBe(0);
    expect(found()).toEqual(['shown other-branch', 'shown other-branch']);
  });

  it('reports an open invitation, and a repository that cannot be fetched', async () => {
    repository('lab3-ann');
    github.invite('lab3-ann', 'ann', 'expired');
    await collect();
    expect(found()).toEqual(['held invitation']);
    github.invite('lab3-ann', 'ann', 'accepted');
    rmSync(github.repository('lab3-ann').folder, { recursive: true });
    await collect();
    expect(found()).toEqual(['held unfetchable']);
  });

  it('follows renamed logins and repositories by their ids', async () => {
    const push = repository('lab3-ann');
    push();
    await collect();
    const rows = readFileSync(join(folder, 'submissions.csv'), 'utf8');
    github.renameUser('ann', 'alder');
    github.renameRepository('lab3-ann', 'detector');
    await collect();
    expect(found()).toEqual(['shown renamed-login']);
    writeInto(folder, { 'roster.csv': 'login\nalder\n' });
    expect(await collect()).toBe(0);
    expect(readFileSync(join(folder, 'submissions.csv'), 'utf8')).toBe(rows);
    push();
    expect([await collect(), rowCount('alder')]).toEqual([0, 2]);
  });

  it('rejects one repository for two students', async () => {
    writeInto(folder, {
      'roster.csv': 'login\nann\nbob\n',
      'repositories.csv': 'lab,owner,repository\n3,ann,lab3-bob\n',
    });
    await expect(collect()).rejects.toThrow(/both ann and bob/);
  });

  it('ignores the repository of a dissolved group, and holds its member back', async () => {
    repository('ours')();
    writeInto(folder, {
      'groups.csv': 'lab,group,login\n3,south,ann\n',
      'repositories.csv': 'lab,owner,repository\n3,south,ours\n',
    });
    await collect();
    writeInto(folder, { 'groups.csv': 'lab,group,login\n3,north,ann\n' });
    expect(found()).toContainEqual(expect.stringMatching(/^held /));
  });

  it('asks about a new login that no id explains', async () => {
    repository('lab3-ann')();
    await collect();
    writeInto(folder, { 'roster.csv': 'login,studentId\nalder,1\n' });
    await collect();
    expect(found('alder')).toContain('held possible-rename');
    await enterAsPrinted();
    expect([await collect(), rowCount('alder')]).toEqual([0, 1]);
  });

  it('holds back only the student who leaves a group with work, and follows a renamed group', async () => {
    const groups = (ann: string, bob: string) =>
      writeInto(folder, {
        'roster.csv': 'login\nann\nbob\n',
        'groups.csv': `lab,group,login\n3,${ann},ann\n3,${bob},bob\n`,
      });
    repository('lab3-north')();
    repository('lab3-south');
    groups('north', 'north');
    await collect();
    groups('north', 'south');
    await collect();
    expect([found(), found('bob')]).toEqual([[], ['held group-changed']]);
    groups('west', 'west');
    expect(found()).toContain('held group-changed');
    writeInto(folder, { 'renames.csv': 'old,new\nnorth,west\n' });
    expect([await collect(), rowCount('west')]).toEqual([0, 1]);
    rmSync(join(folder, 'renames.csv'));
    groups('east', 'east');
    github.renameRepository('lab3-north', 'lab3-east');
    expect([await collect(), rowCount('east')]).toEqual([0, 1]);
  });
});
