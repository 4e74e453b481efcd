import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { collectCommand } from '../../src/cli/staff/term/collect.ts';
import { openBook } from '../../src/term/gradebook/facts/book/book.ts';
import { writeInto } from '../gradebook/folders.ts';
import { course2020 } from '../gradebook/records.ts';
import { git, root } from '../handout/handout.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { FakeGitHub, type Reply } from './server.ts';

const space = scratchFolder();
const FOLDER = 'skeletons/lab3-failure-detector';
const github = new FakeGitHub([]);
let privateFolder = '';
let count = 0;
let printed: string[] = [];

beforeAll(() => github.start());
afterAll(() => github.stop());
beforeEach(() => {
  github.replies.clear();
  printed = [];
  vi.spyOn(console, 'log').mockImplementation((text: string) => void printed.push(text));
  privateFolder = join(space, `private-${count++}`);
  writeInto(privateFolder, {
    'roster.csv': 'name,studentId,login,email,section\nAnn,1001,ann,,\nBob,1002,bob,,\nCat,1003,cat,,\n',
    'groups.csv': 'lab,group,login\nlab3,alpha,ann\nlab3,alpha,bob\nlab3,beta,cat\n',
  });
});
afterEach(() => vi.restoreAllMocks());

/** Creates a student's repository from the starter code. */
async function repository(name: string) {
  const folder = join(space, `${name}-${count++}`);
  mkdirSync(join(folder, 'skeletons'), { recursive: true });
  cpSync(join(root, FOLDER), join(folder, FOLDER), { recursive: true });
  await git(folder, 'init', '-q', '-b', 'main');
  await git(folder, 'config', 'uploadpack.allowAnySHA1InWant', 'true');
  const commit = async (path: string, text: string) => {
    mkdirSync(join(folder, path, '..'), { recursive: true });
    writeFileSync(join(folder, path), text);
    await git(folder, 'add', '-A');
    await git(folder, 'commit', '-qm', path);
    return git(folder, 'rev-parse', 'HEAD');
  };
  const first = await commit('README.md', 'Labs\n');
  return {
    folder,
    first,
    commit,
    entry: { name, default_branch: 'main', clone_url: `file://${folder}`, html_url: '' },
  };
}

const push = (after: string, timestamp: string, type = 'push') => ({
  before: '0'.repeat(40),
  after,
  ref: 'refs/heads/main',
  timestamp,
  activity_type: type,
});
const collect = (token = 'good-token', options: object = {}) =>
  collectCommand(
    course2020,
    { org: 'course', labs: [3], private: privateFolder, ...options },
    { ...github.variables, GITHUB_TOKEN: token },
  );
const submissions = () =>
  ['alpha', 'beta'].flatMap((owner) => openBook(privateFolder, course2020).rowsOf('lab3', owner));
const respond = (path: string, ...list: Reply[]) => github.replies.set(path, list);

describe('npm run collect', () => {
  it('lists each push that changes the student files', async () => {
    const alpha = await repository('lab3-alpha');
    const one = await alpha.commit(`${FOLDER}/leader-node.ts`, 'one\n');
    const otherLab = await alpha.commit('skeletons/lab5-multipaxos/replica.ts', 'work for another lab\n');
    const test = await alpha.commit(`${FOLDER}/own.test.ts`, 'a test\n');
    const two = await alpha.commit(`${FOLDER}/leader-node.ts`, 'two\n');
    const oneAgain = await alpha.commit(`${FOLDER}/leader-node.ts`, 'one\n');
    respond('/orgs/course/repos', {
      body: [{ name: 'Other', default_branch: 'main', clone_url: 'x', html_url: '' }],
      headers: {
        link: `<${github.url}/orgs/course/repos?page=2>; rel="next", <${github.url}/x>; rel="last"`,
      },
    });
    respond('/orgs/course/repos?page=2', { body: [{ ...alpha.entry, name: 'LAB3-Alpha' }] });
    const path = '/repos/course/LAB3-Alpha/activity';
    respond(path, {
      body: [push(oneAgain, '2026-02-24T10:00:00Z'), push(two, '2026-02-21T10:00:00Z')],
      headers: { link: `<${github.url}${path}?page=2>; rel="next"` },
    });
    respond(`${path}?page=2`, {
      body: [
        push(test, '2026-02-20T12:00:00Z'),
        push(otherLab, '2026-02-20T11:00:00Z'),
        push(one, '2026-02-20T10:00:00+01:00'),
        push(alpha.first, '2026-02-01T10:00:00Z', 'branch_creation'),
        { ...push(two, '2026-02-02T10:00:00Z'), ref: 'refs/heads/elsewhere' },
      ],
    });
    // The repository of beta is missing.
    expect(await collect()).toBe(1);
    const table = readFileSync(join(privateFolder, 'submissions.csv'), 'utf8');
    expect(table.replace(/,\w{64}|,+$/gm, '')).toBe(
      `lab,owner,repository,commit,submittedAt,timeSource,sequence,codeHash,writtenAt,writtenBy,ownWorkAt,revokes,id,by,at,partOf,saw,settles,key,isNew,isBranch,earlierTime,earlierTimeSource
lab3,alpha,repositories/lab3/alpha.git,${one},2026-02-20T09:00:00Z,push,1,2026-02-02T10:00:00Z
lab3,alpha,repositories/lab3/alpha.git,${two},2026-02-21T10:00:00Z,push,4,2026-02-02T10:00:00Z
lab3,alpha,repositories/lab3/alpha.git,${oneAgain},2026-02-24T10:00:00Z,push,5,2026-02-02T10:00:00Z
`,
    );
    expect(printed.join('\n')).toMatch(/^lab3: 3 submissions.*lab3-beta/s);

    const clone = join(privateFolder, 'repositories', 'lab3', 'alpha.git');
    expect(await git(clone, 'show', `${two}:${FOLDER}/leader-node.ts`)).toBe('two');
    // The token is not stored in the clone.
    const secrets = ['good-token', Buffer.from('x-access-token:good-token').toString('base64')];
    const files = readdirSync(clone, { recursive: true, withFileTypes: true }).filter((one) => one.isFile());
    for (const { parentPath, name } of files) {
      const bytes = readFileSync(join(parentPath, name));
      expect(secrets.filter((secret) => bytes.includes(secret))).toEqual([]);
    }
  });

  it('keeps commits that a force push removed', async () => {
    const alpha = await repository('lab3-alpha');
    const early = await alpha.commit(`${FOLDER}/leader-node.ts`, 'early\n');
    await git(alpha.folder, 'reset', '-q', '--hard', 'HEAD~1');
    const late = await alpha.commit(`${FOLDER}/leader-node.ts`, 'late\n');
    respond('/orgs/course/repos', { body: [alpha.entry] });
    respond('/repos/course/lab3-alpha/activity', {
      body: [
        push('a'.repeat(40), '2026-02-18T10:00:00Z'),
        push(early, '2026-02-19T10:00:00Z'),
        push(late, '2026-02-25T10:00:00Z', 'force_push'),
      ],
    });
    expect(await collect()).toBe(1);
    const expected = [
      { commit: early, submittedAt: '2026-02-19T10:00:00Z', sequence: 1 },
      { commit: late, submittedAt: '2026-02-25T10:00:00Z', sequence: 2 },
    ];
    expect(submissions()).toMatchObject(expected);
    expect(printed).toContainEqual(expect.stringMatching(/^alpha: aaaaaaaaaaaa.*force push/));
    expect(printed).toContainEqual(
      expect.stringMatching(new RegExp(`^alpha: ${late.slice(0, 12)}.*force push`)),
    );

    // The next run finds the commit in its own clone.
    await git(alpha.folder, 'reflog', 'expire', '--expire=now', '--all');
    await git(alpha.folder, 'gc', '-q', '--prune=now');
    await collect();
    expect(submissions()).toMatchObject(expected);
  });

  it('completes a clone whose creation was interrupted', async () => {
    const alpha = await repository('lab3-alpha');
    const commit = await alpha.commit(`${FOLDER}/leader-node.ts`, 'one\n');
    respond('/orgs/course/repos', { body: [alpha.entry] });
    respond('/repos/course/lab3-alpha/activity', { body: [push(commit, '2026-02-20T10:00:00Z')] });
    mkdirSync(join(privateFolder, 'repositories', 'lab3', 'alpha.git'), { recursive: true });
    writeInto(privateFolder, { 'left.csv': 'login\ncat\n' });
    expect(await collect()).toBe(0);
    expect(submissions()).toMatchObject([{ commit }]);
  });

  it('falls back to the time of a workflow run, then to the commit date', async () => {
    const alpha = await repository('lab3-alpha');
    const alphaCommit = await alpha.commit(`${FOLDER}/leader-node.ts`, 'alpha\n');
    const beta = await repository('lab3-beta');
    const betaCommit = await beta.commit(`${FOLDER}/leader-node.ts`, 'beta\n');
    respond('/orgs/course/repos', { body: [alpha.entry, beta.entry] });
    respond('/repos/course/lab3-alpha/activity', { status: 403, body: {} });
    respond('/repos/course/lab3-alpha/actions/runs', {
      body: {
        total_count: 2,
        workflow_runs: [
          { head_sha: alphaCommit, head_branch: 'main', created_at: '2026-02-20T10:00:30Z' },
          { head_sha: betaCommit, head_branch: 'other', created_at: '2026-02-19T10:00:30Z' },
        ],
      },
    });
    respond('/repos/course/lab3-beta/activity', { body: [] });
    respond('/repos/course/lab3-beta/actions/runs', { body: { total_count: 0, workflow_runs: [] } });
    expect(await collect()).toBe(1);
    expect(submissions()).toMatchObject([
      { commit: alphaCommit, timeSource: 'workflow', submittedAt: '2026-02-20T10:00:30Z' },
      { commit: betaCommit, timeSource: 'commit-unverified' },
    ]);
    expect(printed).toContainEqual(expect.stringMatching(/^beta: .*unverified/));
  });

  it('repeats requests after errors and rate limits', async () => {
    const alpha = await repository('lab3-alpha');
    const reset = String(Math.floor(Date.now() / 1000));
    respond(
      '/orgs/course/repos',
      {
        status: 429,
        headers: { 'retry-after': '7' },
        body: { message: 'You have exceeded a secondary rate limit' },
      },
      { status: 403, headers: { 'x-ratelimit-remaining': '0', 'x-ratelimit-reset': reset } },
      { status: 502 },
      { body: [alpha.entry] },
    );
    respond('/repos/course/lab3-alpha/activity', { body: [push(alpha.first, '2026-02-01T10:00:00Z')] });
    writeInto(privateFolder, { 'left.csv': 'login\ncat\n' });
    expect(await collect()).toBe(0);
    // The repository contains only starter code.
    expect(submissions()).toEqual([]);
  });

  it.each([451, 500])('collects the other repositories if one keeps getting status %d', async (status) => {
    const [alpha, beta] = [await repository('lab3-alpha'), await repository('lab3-beta')];
    const commit = await beta.commit(`${FOLDER}/leader-node.ts`, 'beta\n');
    respond('/orgs/course/repos', { body: [alpha.entry, beta.entry] });
    respond('/repos/course/lab3-alpha/activity', { status });
    respond('/repos/course/lab3-beta/activity', { body: [push(commit, '2026-02-01T10:00:00Z')] });
    expect(await collect()).toBe(1);
    expect(submissions()).toMatchObject([{ commit }]);
    expect(printed).toContainEqual(expect.stringContaining("lab3-alpha can't be fetched"));
  });

  it('gives up after six attempts and changes no submissions', async () => {
    respond('/orgs/course/repos', { status: 503 });
    const before = github.requests.length;
    await expect(collect()).rejects.toThrow('Try again later');
    expect(github.requests.length - before).toBe(6);
    expect(readdirSync(privateFolder)).not.toContain('submissions.csv');
  });

  it.each([
    ['an invalid token', 'bad-token', {}, /token/],
    ['a missing token', '', {}, /\$GITHUB_TOKEN/],
    ['an unknown organization', 'good-token', { org: 'other' }, /organization other/],
    ['an invalid organization name', 'good-token', { org: 'a/b' }, /--org/],
    ['--names without {owner}', 'good-token', { names: 'lab3' }, /--names/],
    ['an unknown lab', 'good-token', { labs: [9] }, /Lab 9/],
  ])('rejects %s', async (_, token, options, message) => {
    await expect(collect(token, options)).rejects.toThrow(message);
  });

  it('does not send the token to another host that a response links to', async () => {
    const other = new FakeGitHub([]);
    await other.start();
    respond('/orgs/course/repos', { body: [], headers: { link: `<${other.url}/x>; rel="next"` } });
    await expect(collect()).rejects.toThrow(other.url);
    await other.stop();
    expect(other.requests).toEqual([]);
  });

  it('reports empty repositories and repositories that it cannot fetch', async () => {
    const empty = join(space, `empty-${count++}`);
    mkdirSync(empty);
    await git(empty, 'init', '-q', '-b', 'main');
    respond('/orgs/course/repos', {
      body: [
        { name: 'lab3-alpha', default_branch: 'main', clone_url: `file://${empty}`, html_url: '' },
        {
          name: 'lab3-beta',
          default_branch: 'main',
          clone_url: `file://${space}/missing`,
          html_url: '',
        },
      ],
    });
    expect(await collect()).toBe(1);
    expect(printed.slice(0, 2)).toEqual([
      expect.stringMatching(/^alpha: .*empty/),
      expect.stringMatching(/^beta: can't be fetched/),
    ]);
  });
});
