import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Platforms } from '../../src/cli/staff/term/platforms.ts';
import { git, line } from '../../src/git.ts';
import { openBook } from '../../src/term/gradebook/facts/book/book.ts';
import { GITHUB_ANSWERS } from '../../src/term/gradebook/folder/output.ts';
import { termFiles } from '../../src/term/gradebook/personal-data/archive.ts';
import { writeInto } from '../gradebook/folders.ts';
import { course2020 } from '../gradebook/records.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { FakeGitHub } from './server.ts';

let server: FakeGitHub;
let printed: string[] = [];

function newFolder() {
  const folder = scratchFolder();
  writeInto(folder, { 'roster.csv': 'login\nann\nbob\n' });
  return folder;
}

/** Does all that `deadline` reads from GitHub. Returns the screen and the term's files afterwards. */
async function run(folder) {
  printed = [];
  const variables = { ...server.variables, GITHUB_SECOND_MS: '0' };
  const platforms = new Platforms(folder, { org: 'course', labs: [1] }, variables);
  const book = () => openBook(folder, course2020, { withChoices: false });
  await platforms.collect(book(), ['lab1']);
  await platforms.review(book());
  const files = termFiles(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8')]);
  return { screen: printed.join('\n'), ...Object.fromEntries(files) };
}

function inRepository(name, time, ...args) {
  const env = { GIT_COMMITTER_DATE: time, GIT_COMMITTER_NAME: 's', GIT_COMMITTER_EMAIL: 's@example.invalid' };
  return line(git(server.repository(name).folder, args, { env }));
}

const ask = (body) =>
  server.openIssue('lab1-ann', {
    login: 'ann',
    body,
    labels: ['regrade'],
    created_at: '2020-02-01T10:00:00Z',
  });

beforeEach(async () => {
  vi.useFakeTimers({ toFake: ['Date'], now: Date.parse('2020-02-02T12:00:00Z') });
  vi.spyOn(console, 'log').mockImplementation((text) => void printed.push(text));
  server = new FakeGitHub(['ann', 'bob']);
  server.pageSize = 100;
  await server.start();
  server.create('lab1-ann');
  server.invite('lab1-ann', 'ann', 'accepted');
  await server.push('lab1-ann', 'classes.ts', '2020-01-20T12:00:00Z');
});
afterEach(async () => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  await server.stop();
});

it('finds the same with stored answers as without, after each kind of change', async () => {
  const issues = () => server.repository('lab1-ann').issues;
  const changes = {
    'a push': () => server.push('lab1-ann', '.', '2020-01-21T12:00:00Z'),
    'a force push back to the same head': () => {
      const [head, parent] = ['main', 'main^'].map((one) => inRepository('lab1-ann', '', 'rev-parse', one));
      inRepository('lab1-ann', '2020-01-22T12:00:00Z', 'update-ref', 'refs/heads/main', parent);
      inRepository('lab1-ann', '2020-01-23T12:00:00Z', 'update-ref', 'refs/heads/main', head);
    },
    'a request': () => ask('First'),
    'a request while another is closed': () => {
      issues()[0].state = 'closed';
      ask('Second');
    },
    'a request that is reopened with a comment': () =>
      Object.assign(issues()[0], { state: 'open', state_reason: 'reopened', comments: ['Again'] }),
    'another collaborator': () => server.invite('lab1-ann', 'bob', 'accepted'),
    'a collaborator less': () => server.repository('lab1-ann').members.delete('ann'),
    'an invitation': () => server.invite('lab1-ann', 'ann', 'pending'),
    'a public repository': () => Object.assign(server.repository('lab1-ann').fields, { private: false }),
    'a repository on a new page': () => server.create('lab1-bob'),
    'a push to another branch': async () => {
      await server.push('lab1-bob', '.', '2020-01-21T12:00:00Z');
      inRepository('lab1-bob', '2020-01-21T12:00:00Z', 'branch', '-m', 'main', 'draft');
    },
    'a renamed account': () => server.renameUser('bob', 'robert'),
    'a renamed repository': () => server.renameRepository('lab1-ann', 'work-of-ann'),
  };
  for (let id = 1; id < 100; id++)
    server.repositories.set(`other${id}`, { ...server.repository('lab1-ann'), id, name: `other${id}` });
  const [kept, plain] = [newFolder(), newFolder()];
  let before = await run(kept);
  await run(plain);
  for (const [name, change] of Object.entries(changes)) {
    await change();
    rmSync(join(plain, GITHUB_ANSWERS), { recursive: true });
    const after = await run(kept);
    expect(after, name).toEqual(await run(plain));
    expect(after, name).not.toEqual(before);
    before = after;
  }
  await run(kept);
  server.counted.length = 0;
  await run(kept);
  expect(server.counted).toEqual([]);
});

it('waits for the end of the hourly limit, and then finds everything', async () => {
  const expected = await run(newFolder());
  server.hourlyLimit = server.counted.length + 4;
  server.onRequest = () => {
    if (printed.length > 0) server.hourlyLimit = Number.POSITIVE_INFINITY;
  };
  const screen = `GitHub's rate limit is reached. Waiting 31 min.\n${expected.screen}`;
  expect(await run(newFolder())).toEqual({ ...expected, screen });
});

it('stops if a limit lasts, and the next runs get further with the same number of requests', async () => {
  const { screen: _, ...expected } = await run(newFolder());
  const folder = newFolder();
  const limit = Math.ceil(server.counted.length / 2);
  const limitedRun = () => {
    server.counted.length = 0;
    server.hourlyLimit = limit;
    return run(folder);
  };
  await expect(limitedRun()).rejects.toThrow("GitHub's rate limit lasts more than an hour. Try again later");
  await limitedRun().catch(() => {});
  expect(await limitedRun()).toMatchObject(expected);
});
