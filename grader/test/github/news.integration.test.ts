import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { git, line } from '../../src/git.ts';
import { Api } from '../../src/platforms/github/api.ts';
import { connect } from '../../src/platforms/github/organization.ts';
import { publishLabs } from '../../src/platforms/github/publish.ts';
import { requestsIn } from '../../src/platforms/github/requests.ts';
import { startRecords } from '../../src/term/status/heard.ts';
import { takePrintedNeeds } from '../../src/term/status/staff/need.ts';
import { NewsTerm } from './news-term.ts';
import { FakeGitHub } from './server.ts';

const ORGANIZATION = { organization: 'course', names: '{lab}-{owner}' };
const ISSUES = '/repos/course/lab3-ada/issues';
let github: FakeGitHub;
let one: NewsTerm;

beforeEach(async () => {
  vi.spyOn(console, 'log').mockImplementation(() => {});
  github = new FakeGitHub(['ada']);
  await github.start();
  github.create('lab3-ada');
  one = new NewsTerm().push('05', 40);
});
afterEach(async () => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  await github.stop();
});

const repository = () => github.repository('lab3-ada');
const posts = () => repository().issues.flatMap(({ body, comments }) => [body, ...comments]);
const hasPages = () => line(git(repository().folder, ['for-each-ref'])) !== '';

/** The client paces its requests by the real clock. */
async function publish() {
  const { term } = one;
  startRecords(term);
  vi.useRealTimers();
  const access = connect(github.variables);
  const count = await publishLabs(access, ORGANIZATION, await access.github.repositories('course'), term, [
    'lab3',
  ]);
  vi.setSystemTime(term.book.now);
  return count;
}

it('mentions her once in one closed issue, despite lost replies and lost records', async () => {
  const seen = one.read('seen.jsonl');
  github.lostReplies.add(`POST ${ISSUES}`).add(`POST ${ISSUES}/1/comments`);
  await publish();
  one.on('08').push('08', 90);
  await publish();
  one.write('seen.jsonl', seen);
  await publish();
  expect(repository().issues).toMatchObject([{ state: 'closed', assignees: [{ login: 'ada' }] }]);
  expect(posts().map((text) => text.split('<!--')[0])).toEqual(
    [
      '**Please act: your work needs a repair.** A push by Tue 11 February 2020 23:59 costs no points.',
      "No repair is needed. Your submission for Lab 3 has code from after the deadline, so it uses 2 late days. Going back to an earlier version restores that version's time, but also its old points.",
    ].map(
      (advice) =>
        `@ada\n\n- Lab 3: your page now says whether you pass so far. ${advice}\n\nSee https://github.example/course/lab3-ada/blob/feedback/scores.md\n\n`,
    ),
  );
  github.requests.length = 0;
  await publish();
  expect(github.requests.filter((request) => request.includes('issues'))).toEqual([]);
});

it("mentions her although GitHub can't assign her, and assigns her with the next news", async () => {
  github.canAssign = false;
  expect([await publish(), posts().length, repository().issues[0].assignees]).toEqual([0, 1, []]);
  github.canAssign = true;
  one.release();
  await publish();
  expect(repository().issues).toMatchObject([{ state: 'closed', assignees: [{ login: 'ada' }] }]);
});

it('names her to staff while she has joined no repository, and mentions her once she has', async () => {
  takePrintedNeeds();
  one.access('lab3-ada', 'invited');
  await publish();
  expect(posts()).toEqual([]);
  expect(takePrintedNeeds()).toMatchObject([{ lines: [expect.stringContaining("don't reach ada")] }]);
  expect(one.read('feedback/personal/ada.html')).toContain('all 5 slip days');
  one.on('08').access('lab3-ada', 'accepted');
  await publish();
  expect([posts(), takePrintedNeeds()]).toEqual([[expect.stringContaining('needs a repair')], []]);
});

it('publishes nothing while staff have edits in her personal page', async () => {
  one.access('lab3-ada', 'invited');
  await publish();
  one.write('feedback/personal/ada.html', 'edited');
  one.on('08').push('08', 90);
  const pages = () => line(git(repository().folder, ['for-each-ref']));
  const before = pages();
  await expect(publish()).rejects.toThrow(/ada\.html/);
  expect([one.read('feedback/personal/ada.html'), pages()]).toEqual(['edited', before]);
});

it.each([
  { private: false },
  { private: true, visibility: 'internal' },
  { clone_url: 'file:///nonexistent' },
])('publishes and posts nothing in a repository with %j', async (fields) => {
  Object.assign(repository().fields, fields);
  expect([await publish(), hasPages(), posts()]).toEqual([1, false, []]);
});

it("stays on one branch if a group's first news is a moved deadline", async () => {
  github.create('lab3-north');
  one = NewsTerm.ofGroup().on('01');
  startRecords(one.term);
  one.write('course.json', one.read('course.json').replace('02-06', '02-08'));
  await publish();
  one.on('09').push('05', 40, 'north');
  await publish();
  const { folder, issues } = github.repository('lab3-north');
  expect(issues[0].body).toContain('feedback/rules.md');
  expect(line(git(folder, ['for-each-ref', '--format=%(refname:short)']))).toBe('feedback');
});

it('publishes the page while issues are off or locked, and notifies her afterwards', async () => {
  repository().fields.has_issues = false;
  expect([await publish(), hasPages(), posts()]).toEqual([1, true, []]);
  repository().fields.has_issues = true;
  expect([await publish(), posts().length]).toEqual([0, 1]);
  one.release();
  github.replies.set(`${ISSUES}/1/comments`, [{ body: [] }, { status: 403 }]);
  expect([await publish(), posts().length]).toEqual([1, 1]);
  expect(line(git(repository().folder, ['show', 'feedback:scores.md']))).toContain('40 points');
});

it("replaces a deleted issue, and confuses neither a student's copy nor a request with it", async () => {
  const seen = one.read('seen.jsonl');
  await publish();
  const { body, title, created_at } = repository().issues.pop();
  const copy = github.openIssue('lab3-ada', { body, title, created_at, labels: ['regrade'], login: 'ada' });
  one.write('seen.jsonl', seen);
  await publish();
  expect([copy.state, posts()]).toEqual(['open', [body, body]]);

  Object.assign(repository().issues[1], { state: 'open', labels: ['regrade'] });
  vi.useRealTimers();
  const { github: client } = connect(github.variables);
  const found = await client.repository('course', 'lab3-ada');
  expect(await requestsIn(client, ORGANIZATION, found, one.book(), 'lab3', 'ada')).toMatchObject([
    { issue: 1 },
  ]);
});

it("waits before it exceeds GitHub's hourly limit for new content", async () => {
  vi.useRealTimers();
  vi.spyOn(performance, 'now').mockReturnValue(0);
  const api = new Api({
    url: github.url,
    token: github.variables.GITHUB_TOKEN,
    secondMs: 0.001,
    maxCreatedPerHour: 2,
  });
  const create = () => api.write(`POST ${ISSUES}`, { title: 'a', body: 'b' }, async () => undefined);
  await create();
  await create();
  expect(console.log).not.toHaveBeenCalled();
  await create();
  expect(console.log).toHaveBeenCalledWith("GitHub's rate limit is reached. Waiting 60 min.");
});
