import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { storeCommit, storeTree } from '../../src/authoring/handout/repository.ts';
import { git, line } from '../../src/git.ts';
import { connect } from '../../src/platforms/github/organization.ts';
import { publishLabs } from '../../src/platforms/github/publish.ts';
import { requestsIn } from '../../src/platforms/github/requests.ts';
import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { decide } from '../../src/term/gradebook/decisions/decide.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { writeRegradeRequests } from '../../src/term/gradebook/facts/store/from-github.ts';
import { needsRelease, release } from '../../src/term/gradebook/release/release.ts';
import { serveReport } from '../../src/term/report/serve.ts';
import { folderWith, ROSTER, resultFiles, resultOf, writeInto } from '../gradebook/folders.ts';
import { course2020, oslo } from '../gradebook/records.ts';
import { FakeGitHub } from './server.ts';

const ORGANIZATION = { organization: 'course', names: '{lab}-{owner}' };
const NORTH = { lab: 'lab3', owner: 'north', points: 16, at: oslo('2020-01-20T12:00') };
const SIGNED = { by: 'ta', at: '2020-04-01T10:00:00Z' };
let github: FakeGitHub;
let folder: string;

beforeEach(async () => {
  vi.spyOn(console, 'log').mockImplementation(() => {});
  github = new FakeGitHub([]);
  await github.start();
  github.create('lab3-north');
  folder = folderWith({
    'roster.csv': ROSTER,
    'groups.csv': 'lab,group,login\nlab3,north,ada\nlab3,north,bob\n',
    ...resultFiles(NORTH),
  });
});
afterEach(async () => {
  vi.restoreAllMocks();
  await github.stop();
});

const book = () => readBook(folder, course2020);
const releaseLab = (lab = 'lab3') => release(book(), { ...SIGNED, lab, reveal: false });
const give = (name: string, value: string, reason: string, request?: number | 'none') =>
  decide(folder, course2020, { ...SIGNED, name, lab: 'lab3', kind: 'points', value, reason, request });
const show = (what: string, name = 'lab3-north') => line(git(github.repository(name).folder, ['show', what]));
const form = (lab = 'lab3', reason = 'It waits.') =>
  `### Lab\n\n${lab}\n\n### Check\n\nhidden-1\n\n### Why is your code right?\n\n${reason}`;
const ask = (more = {}) =>
  github.openIssue('lab3-north', {
    body: form(),
    labels: ['regrade'],
    login: 'ada',
    created_at: '2020-03-01T10:00:00Z',
    ...more,
  });

async function collect() {
  const { github: client } = connect(github.variables);
  const repository = (await client.repositories('course')).get('lab3-north') ?? expect.unreachable();
  writeRegradeRequests(
    folder,
    'lab3',
    await requestsIn(client, ORGANIZATION, repository, book(), 'lab3', 'north'),
  );
}

async function publish(names = ORGANIZATION.names) {
  const access = connect(github.variables);
  const repositories = await access.github.repositories('course');
  return publishLabs(access, { ...ORGANIZATION, names }, repositories, termOf(book()), ['lab3']);
}

async function deadline() {
  await collect();
  releaseLab();
  return publish();
}

function createBranch(branch: string, files: Record<string, string>) {
  const bare = github.repository('lab3-north').folder;
  const tree = storeTree(bare, Object.keys(files), folderWith(files));
  git(bare, ['branch', branch, storeCommit(bare, tree, [], 'Earlier', SIGNED.at)]);
}

it('names the students whose personal scores have no repository', async () => {
  github.create('lab1-ada');
  await deadline();
  expect(console.log).toHaveBeenCalledWith(expect.stringMatching(/^scores\.md .* to bob\b.*--lab 1/));
});

it('needs another release for the page of a new group with the same score', () => {
  releaseLab();
  expect(needsRelease(termOf(book()), 'lab3')).toBe(false);
  writeInto(folder, {
    'groups.csv': 'lab,group,login\nlab3,north,ada\nlab3,south,bob\n',
    ...resultFiles({ ...NORTH, owner: 'south' }),
  });
  expect(needsRelease(termOf(book()), 'lab3')).toBe(true);
  releaseLab();
  expect(needsRelease(termOf(book()), 'lab3')).toBe(false);
});

describe('requests', () => {
  it('are found without the label, with the wrong lab, with headings and without the form', async () => {
    ask({ labels: [], title: 'Please look' });
    ask({ body: form('lab1') });
    ask({ body: form('Lab 3', 'A\n### Check\nB').replaceAll('\n', '\r\n') });
    ask({ body: '### Mine\nFree text', labels: [] });
    ask({ body: 'Write tests', labels: [], title: 'To do' });
    await collect();
    expect(book().regradeRequests.map(({ reason }) => reason)).toEqual([
      'It waits.',
      'It waits.',
      'A\n### Check\nB',
      '### Mine\nFree text',
    ]);
  });
});

describe('an answer', () => {
  it.each([true, false])(
    'needs no name for the only request, and waits for its release (collected first: %s)',
    async (isCollected) => {
      const issue = ask();
      releaseLab();
      if (isCollected) await collect();
      give('north', '5', 'Promise<void>\n- @org/team');
      await collect();
      await publish();
      expect(issue.comments).toEqual([]);
      await deadline();
      expect(issue).toMatchObject({
        state: 'closed',
        comments: ['+5 points: Promise\\<void>\n\\- `@org/team`'],
      });
    },
  );

  it.each([true, false])('never goes to another request (collected first: %s)', async (isCollected) => {
    const [first, second] = [ask(), ask()];
    if (isCollected) await collect();
    give('north', '5', 'About the first');
    await deadline();
    expect([first.state, second.state]).toEqual(['open', 'open']);
    first.state = 'closed';
    await deadline();
    expect(second).toMatchObject({ state: 'open', comments: [] });
  });

  it('counts once if it is repeated with its request', async () => {
    const [first, second] = [ask(), ask()];
    await collect();
    expect(give('north', '5', 'Right').notes.join()).toContain('--request');
    expect(() => give('north', '5', 'Right', 3)).toThrow('#3');
    give('north', '5', 'Right', 2);
    await deadline();
    expect([first.comments, second.comments]).toEqual([[], ['+5 points: Right']]);
    expect(show('feedback:lab3.md')).toContain('**21 of 100');
  });

  it('can be given in the served report', async () => {
    const [first, second] = [ask(), ask()];
    await collect();
    releaseLab();
    const server = await serveReport({ folder, by: 'ta' });
    const body = new URLSearchParams({
      lab: 'lab3',
      owner: 'north',
      points: '0',
      comment: 'No',
      request: '2',
    });
    const headers = { origin: new URL(server.address).origin };
    const page = await fetch(new URL('report/adjust', server.address), { method: 'POST', body, headers })
      .then((response) => response.text())
      .finally(() => server.close());
    expect(page).toContain('<option value="1" selected');
    await publish();
    expect([first.state, second.state]).toEqual(['open', 'closed']);
  });

  it('is not an adjustment that is revoked or meant for no request', async () => {
    const issue = ask();
    await collect();
    for (const { login, id } of give('north', '5', 'A mistake').rows)
      decide(folder, course2020, {
        ...SIGNED,
        name: login,
        lab: undefined,
        kind: 'revoke',
        value: id,
        reason: 'r',
      });
    give('north', '2', 'Something else', 'none');
    await deadline();
    expect(issue).toMatchObject({ state: 'open', comments: [] });
  });

  it.each([
    [undefined, 'open'],
    [1, 'closed'],
  ])('for one member reaches only that member (request: %s)', async (request, state) => {
    github.create('lab1-bob');
    const issue = ask();
    await collect();
    give('bob', '37', 'Was in hospital', request);
    await deadline();
    expect(issue.state).toBe(state);
    expect(issue.comments.join() + show('feedback:lab3.md')).not.toMatch(/hospital|\b(37|53)\b|\*\*16/);
    expect(show('feedback:scores.md', 'lab1-bob')).toMatch(/53 points.*hospital/);
  });

  it('stays personal in a group that has one member left', async () => {
    writeInto(folder, { 'groups.csv': 'lab,group,login\nlab3,north,bob\n' });
    const issue = ask();
    give('bob', '1', 'hospital');
    await collect();
    give('bob', '2', 'hospital');
    await deadline();
    expect(issue.state).toBe('open');
    give('bob', '3', 'hospital', 1);
    give('north', '4', 'Right', 1);
    await deadline();
    expect(issue.comments).toEqual([expect.not.stringContaining('hospital'), '+4 points: Right']);
  });

  it('is posted once after an interruption, and leaves a reopened issue open', async () => {
    const issue = ask();
    give('north', '5', 'Right');
    github.replies.set('/repos/course/lab3-north/issues/1', [{ status: 403, body: { message: 'No' } }]);
    expect(await deadline()).toBe(1);
    github.replies.clear();
    expect(await publish()).toBe(0);
    expect(issue).toMatchObject({ state: 'closed', comments: ['+5 points: Right'] });
    Object.assign(issue, { state: 'open', state_reason: 'reopened' });
    expect(await deadline()).toBe(0);
    expect(issue.state).toBe('open');
    give('north', '0', 'No more', 1);
    await publish();
    expect([issue.state, issue.comments.length]).toEqual(['closed', 2]);
  });

  it.each(['north', 'bob'])(
    'for %s is needed again after each reopening, and may be the same',
    async (name) => {
      const cases = () =>
        termOf(book()).students.flatMap(({ labs }) =>
          labs.flatMap(({ findings }) => findings.filter(({ request }) => request)),
        );
      const issue = ask();
      await collect();
      for (let round = 0; round < 3; round++) {
        give(name, '0', 'No', 1);
        expect(cases()).toEqual([]);
        await deadline();
        expect(issue.state).toBe('closed');
        Object.assign(issue, { state: 'open', state_reason: 'reopened' });
        await deadline();
        expect(issue.state).toBe('open');
        expect(cases()[0]?.text).toMatch(/^reopened regrade request of ada/);
      }
      issue.state = 'closed';
      await collect();
      expect(cases()).toEqual([]);
    },
  );
});

describe('pages', () => {
  it.each([false, true])('draw a run with the same cause, unless it is hidden: %s', async (hidden) => {
    const [right, wrong] = resultOf(NORTH).checks;
    const step = {
      step: 1,
      time: 0,
      node: 0,
      event: { type: 'start', again: false },
      effects: [],
      clock: [1],
    };
    const trace = { schema: 'trace/1', nodes: [0], length: 1, steps: [step] };
    const failure = { ...wrong.failure, run: { ...wrong.failure.run, trace } };
    const checks = [
      right,
      { ...wrong, hidden: false },
      { ...wrong, id: 'drawn', points: 0, hidden, failure },
    ];
    writeInto(folder, resultFiles({ ...NORTH, more: { checks } }));
    await deadline();
    expect(show('feedback:lab3.md').includes('pictures/lab3/drawn.svg')).toBe(!hidden);
  });

  it("leave Classroom's branch alone", async () => {
    createBranch('feedback', { 'README.md': 'Labs', 'skeletons/a.ts': '' });
    const before = show('feedback');
    await deadline();
    give('north', '50', 'The check was wrong');
    await deadline();
    expect(show('feedback')).toBe(before);
    expect(show('lab-feedback:lab3.md')).toContain('**66 of 100 points: passed');
  });

  it('update the branch of an earlier release, and keep its other files', async () => {
    createBranch('feedback', { 'lab3.md': 'old', 'lab4.md': 'other', 'pictures/lab4/a.svg': 'picture' });
    await deadline();
    expect(show('feedback:lab3.md')).toContain('**16 of 100');
    expect(show('feedback:pictures/lab4/a.svg')).toBe('picture');
    expect(show('feedback:README.md')).toContain('(lab4.md)');
    expect(show('feedback:rules.md')).toContain('5 slip days');
  });

  it.each(['a', 'b'])('show the released result, not a later one of commit %s', async (digit) => {
    github.create('lab1-ada');
    releaseLab();
    writeInto(
      folder,
      resultFiles({ ...NORTH, points: 77, commit: digit.repeat(40), at: oslo('2020-01-21T12:00') }),
    );
    give('north', '1', 'draft');
    await publish();
    expect(show('feedback:lab3.md')).toMatch(/commit a{12}.*\*\*16 of 100.*The part \| 16/s);
    expect(show('feedback:scores.md', 'lab1-ada')).toContain('| Lab 3 | 16 points | on time |  |  |');
  });

  it('stay as they are while a student is held back', async () => {
    github.create('lab1-ada');
    await deadline();
    const before = [show('feedback'), show('feedback', 'lab1-ada')];
    decide(folder, course2020, {
      ...SIGNED,
      name: 'ada',
      lab: undefined,
      kind: 'misconduct',
      value: '',
      reason: 'r',
    });
    give('north', '5', 'Right');
    await deadline();
    expect([show('feedback'), show('feedback', 'lab1-ada')]).toEqual(before);
  });

  it('are not published where the students of another lab can read them', async () => {
    github.create('north');
    writeInto(folder, {
      'groups.csv': 'lab,group,login\nlab3,north,ada\nlab3,north,bob\nlab4,north,ada\nlab4,north,Cleo\n',
    });
    releaseLab();
    expect(await publish('{owner}')).toBe(1);
    expect(() => show('feedback', 'north')).toThrow();
  });
});
