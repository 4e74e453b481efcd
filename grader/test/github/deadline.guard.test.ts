import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { handoutTree } from '../../src/authoring/handout/contents.ts';
import { repositoriesCommand } from '../../src/cli/staff/term/repositories.ts';
import type { Tree } from '../../src/course/assignment-manifest.ts';
import { readLab } from '../../src/course/catalogue.ts';
import { git as runGit } from '../../src/git.ts';
import { readPolicy } from '../../src/term/gradebook/facts/rules/policy.ts';
import { root } from '../handout/handout.ts';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { FakeGitHub } from './server.ts';

let github: FakeGitHub;
let home = '';
let folder = '';
let tree: Promise<Tree> | undefined;

/** Runs a command with this organization and private folder. */
async function run(...args: string[]) {
  for (const [name, value] of Object.entries(github.variables)) vi.stubEnv(name, value);
  return runCommand(home, ...args, '--private', folder);
}
const deadline = (...args: string[]) => run('deadline', '--lab', '1', '--by', 'ta', '--yes', ...args);

/** Runs `npm run repositories` for Lab 1, with files that are made only once. */
async function repositories(what: 'create' | 'update', dryRun = false) {
  const printed: string[] = [];
  const spy = vi.spyOn(console, 'log').mockImplementation((text: string) => void printed.push(text));
  tree ??= handoutTree(root, [readLab(1)]);
  const files = tree;
  const options = { what, dryRun, org: 'course', labs: [1], private: folder };
  const { course } = readPolicy(folder);
  const exitCode = await repositoriesCommand(course, options, () => files, github.variables);
  spy.mockRestore();
  return { stdout: printed.join('\n'), exitCode };
}

/** A file on the branch that students read. */
const page = (name: string, path: string) =>
  runGit(github.repository(name).folder, ['show', `feedback:${path}`]).toString('utf8');
const submissions = () => readFileSync(join(folder, 'submissions.csv'), 'utf8');

beforeEach(async () => {
  github = new FakeGitHub(['ann', 'bob']);
  home = scratchFolder();
  folder = join(home, 'private');
  await github.start();
  mkdirSync(folder);
  writeFileSync(join(folder, 'roster.csv'), 'login,name\nann,Ann\nbob,Bob\nzoe,Zoe\n');
  const course = JSON.parse(readFileSync(join(root, 'labs', 'course.json'), 'utf8'));
  writeFileSync(join(folder, 'course.json'), JSON.stringify({ ...course, year: 2021 }));
});
afterEach(() => github.stop());

async function createForAll(): Promise<void> {
  github.accounts.add('zoe');
  expect((await repositories('create')).exitCode).toBe(0);
}

describe('npm run repositories', () => {
  it('shows what it would do, and changes nothing', async () => {
    const { stdout, exitCode } = await repositories('create', true);
    expect(stdout).toContain('lab1-ann: create it, invite ann');
    expect(exitCode).toBe(0);
    expect(github.repositories.size).toBe(0);
  });

  it('creates private repositories with the assignment, despite errors of the platform', async () => {
    github.failures.push({ status: 502 }, { status: 500 });
    const { stdout, exitCode } = await repositories('create');
    expect(stdout).toContain('zoe');
    expect(exitCode).toBe(1);
    const { members, rulesets, labels, folder: bare } = github.repository('lab1-ann');
    expect({ members: [...members], rules: rulesets.length, labels }).toEqual({
      members: ['ann'],
      rules: 1,
      labels: ['regrade'],
    });
    expect(runGit(bare, ['ls-tree', '--name-only', 'main']).toString('utf8')).toContain('README.md');
  });

  it('does only what is left when it is repeated', async () => {
    await repositories('create');
    github.accounts.add('zoe');
    const { stdout, exitCode } = await repositories('create');
    expect(stdout.split('\n')).toEqual(['lab1-zoe: zoe invited', 'course: 3 repositories, 1 changed']);
    expect(exitCode).toBe(0);
  });

  it('updates the assignment without changing the files of students', async () => {
    await createForAll();
    const { stdout, exitCode } = await repositories('update');
    expect(stdout).toBe('course: 3 repositories, 0 changed');
    expect(exitCode).toBe(0);
  });
});

/** The commits that `feedback` points to, by repository. */
const published = () =>
  [...github.repositories.values()].map(({ folder: bare }) =>
    runGit(bare, ['for-each-ref', '--format=%(objectname)', 'refs/heads/feedback']).toString('utf8'),
  );

describe('npm run deadline', () => {
  beforeEach(async () => {
    await createForAll();
    await github.push('lab1-zoe', 'classes.ts', '2021-01-20T12:00:00Z');
  });

  it('releases the results, publishes a page to each student, and changes nothing when repeated', async () => {
    await github.push('lab1-ann', '.', '2021-01-20T12:00:00Z');
    const { stdout, exitCode } = await deadline();
    expect(exitCode).toBe(0);
    expect(stdout).toContain('lab1 is released to 3 students');
    expect(page('lab1-ann', 'lab1.md')).toMatch(/Submitted Wed 20 January 2021.*\n\n\*\*100 of 100/);
    expect(page('lab1-ann', 'scores.md')).toMatch(/Lab 1 \| 100 points \| on time/);
    expect(page('lab1-ann', 'README.md')).not.toContain('bob');
    expect(page('lab1-bob', 'lab1.md')).toContain('Not submitted');

    // Publishing is not a submission.
    const before = [submissions(), readFileSync(join(folder, 'releases.jsonl'), 'utf8'), published()];
    expect((await deadline()).stdout).toContain('Nothing new to release.');
    expect([submissions(), readFileSync(join(folder, 'releases.jsonl'), 'utf8'), published()]).toEqual(
      before,
    );
  });

  it('shows a regrade request until staff decide, then answers it and publishes the correction', async () => {
    await deadline();
    const body = '### Lab\n\nlab1\n\n### Check\n\nretry-waits\n\n### Why is your code right?\n\nIt waits.';
    const issue = { body, labels: ['regrade'], login: 'zoe', created_at: '2021-02-01T10:00:00Z' };
    const request = github.openIssue('lab1-zoe', issue);
    const asked = await deadline();
    expect(asked.stdout).toMatch(/Needs attention\nzoe, lab1: regrade request of zoe.*It waits\./);
    expect(asked.exitCode).toBe(1);
    expect(request.state).toBe('open');

    await run(
      'adjust',
      ...['--student', 'zoe', '--lab', '1', '--points', '+5', '--by', 'ta', '--reason', 'You are right'],
    );
    // The new score isn't released yet.
    const before = published();
    await run('publish', '--lab', '1');
    expect(published()).toEqual(before);

    const { exitCode } = await deadline();
    expect(exitCode).toBe(0);
    expect(request).toMatchObject({ state: 'closed', comments: ['+5 points: You are right'] });
    expect(page('lab1-zoe', 'scores.md')).toMatch(/: (\d+) points → \d+ points/);
  });
});
