// @module-tag unix
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { listFiles } from '../../src/files/list.ts';
import { git, line } from '../../src/git.ts';
import { connect } from '../../src/platforms/github/organization.ts';
import { withStoredAnswers } from '../../src/platforms/github/stored-answers.ts';
import { GITHUB_ANSWERS } from '../../src/term/gradebook/folder/output.ts';
import { termFiles } from '../../src/term/gradebook/personal-data/archive.ts';
import { planPurge } from '../../src/term/gradebook/personal-data/purge.ts';
import { writeInto } from '../gradebook/folders.ts';
import { course2020 } from '../gradebook/records.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { FakeGitHub } from './server.ts';

let server: FakeGitHub;
let folder = '';
const client = () => connect({ ...server.variables, GITHUB_SECOND_MS: '0' }, { folder }).github;
const stored = () =>
  listFiles(join(folder, GITHUB_ANSWERS)).map((name) => join(folder, GITHUB_ANSWERS, name));
const answers = () => stored().filter((path) => !path.endsWith('.gitignore'));

beforeEach(async () => {
  vi.spyOn(console, 'log').mockImplementation(() => {});
  folder = scratchFolder();
  server = new FakeGitHub(['ann']);
  server.pageSize = 100;
  await server.start();
});
afterEach(async () => {
  vi.restoreAllMocks();
  await server.stop();
});

it('gives each list as it is now, wherever its pages end', async () => {
  const { members } = server.create('lab1-ann');
  for (const length of [0, 99, 100, 100, 101, 101, 200, 201, 200, 100, 99, 201]) {
    const logins = Array.from({ length }, (_, index) => `student${index}`);
    members.clear();
    for (const login of logins) members.add(login);
    expect((await client().collaborators('course', 'lab1-ann')).map(({ login }) => login)).toEqual(logins);
  }
  server.counted.length = 0;
  expect(await client().collaborators('course', 'lab1-ann')).toHaveLength(201);
  expect(server.counted).toEqual([]);
});

it('uses no answer that GitHub does not confirm', async () => {
  await client().user('ann');
  server.failures.push(...Array(6).fill({ status: 500 }));
  await expect(client().user('ann')).rejects.toThrow('status 500');
  server.accounts.delete('ann');
  expect(await client().user('ann')).toBeUndefined();
});

it.each([
  ['empty', () => ''],
  ['cut short', (text) => text.slice(0, -20)],
  ['edited', (text) => text.replace('ann', 'eve')],
])('asks again if a file is %s', async (_, damage) => {
  await client().user('ann');
  for (const path of answers()) writeFileSync(path, damage(readFileSync(path, 'utf8')));
  expect(await client().user('ann')).toEqual(server.user('ann'));
  await client().user('ann');
  expect(server.counted).toHaveLength(2);
});

it('goes on with a note if it cannot store answers', async () => {
  writeFileSync(join(folder, GITHUB_ANSWERS), '');
  expect(await client().user('ann')).toEqual(server.user('ann'));
  expect(console.log).toHaveBeenCalledWith(expect.stringContaining("answers can't be kept"));
});

it('offers an answer only to the same address, with the same token', async () => {
  const send = vi.fn(async (_url, _request) => ({
    status: 200,
    headers: { etag: '"a"' },
    body: Buffer.from('{}'),
  }));
  const conditionOf = async (url, token) => {
    await withStoredAnswers(send, folder, token)(url, { method: 'GET', headers: {} });
    return send.mock.lastCall[1].headers['if-none-match'];
  };
  await conditionOf(`${server.url}/user`, 'first');
  expect(await conditionOf(`${server.url}/user`, 'first')).toBe('"a"');
  expect(await conditionOf(`${server.url}/api/v3/user`, 'first')).toBeUndefined();
  expect(await conditionOf(`${server.url}/user`, 'second')).toBeUndefined();
});

describe('the folder of answers', () => {
  it('is private, has no token, and is left out of git and archives', async () => {
    await client().user('ann');
    expect(answers()).toHaveLength(1);
    for (const path of [join(folder, GITHUB_ANSWERS), ...stored()])
      expect(statSync(path).mode & 0o77).toBe(0);
    expect(
      stored()
        .map((path) => readFileSync(path, 'utf8'))
        .join(),
    ).not.toContain(server.variables.GITHUB_TOKEN);
    git(folder, ['init', '-q']);
    expect(line(git(folder, ['status', '--porcelain']))).toBe('');
    expect(termFiles(folder)).toEqual([]);
  });

  it.each(['2020-03-01', '2021-01-01'])('goes with a purge before %s', async (before) => {
    writeInto(folder, {
      'roster.csv': 'login\nann\n',
      'extensions.csv':
        'lab,login,until,reason\nlab1,ann,2020-02-01 10:00,ill\nlab5,ann,2020-04-18 10:00,ill\n',
    });
    await client().user('ann');
    expect(planPurge(folder, before, course2020).paths).toContain(GITHUB_ANSWERS);
  });

  it('is not written into an archive', async () => {
    writeFileSync(join(folder, 'SHA256SUMS'), '');
    await client().user('ann');
    expect(existsSync(join(folder, GITHUB_ANSWERS))).toBe(false);
  });
});
