import { Temporal } from 'temporal-polyfill';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { repositoriesCommand } from '../../../src/cli/staff/term/repositories.ts';
import { connect } from '../../../src/platforms/github/organization.ts';
import { publishLabs } from '../../../src/platforms/github/publish.ts';
import { reviewAccess, withdrawAccess } from '../../../src/platforms/github/roster/access.ts';
import { findMembers } from '../../../src/platforms/github/tenure.ts';
import { termOf } from '../../../src/term/gradebook/cases/term/term.ts';
import { openAnomalies } from '../../../src/term/gradebook/decisions/confirm.ts';
import { perform, undo } from '../../../src/term/gradebook/decisions/remedies/actions.ts';
import { readBook } from '../../../src/term/gradebook/facts/book/book.ts';
import { storeCollected } from '../../../src/term/gradebook/facts/store/from-github.ts';
import { Agenda } from '../../../src/term/status/agenda.ts';
import { rosterGaps, toWithdraw } from '../../../src/term/status/roster-gaps.ts';
import { folderWith, resultFiles, writeInto } from '../../gradebook/folders.ts';
import { course2020, daysAfter } from '../../gradebook/records.ts';
import { FakeGitHub } from '../server.ts';

const ORGANIZATION = { organization: 'course', names: '{lab}-{owner}' };
let server: FakeGitHub;
let folder = '';
let printed = '';
const day = (days: number) => daysAfter('lab3', days);
const setNow = (at: string) => vi.spyOn(Temporal.Now, 'instant').mockReturnValue(Temporal.Instant.from(at));
const variables = () => ({ ...server.variables, GITHUB_SECOND_MS: '0' });
const book = () => readBook(folder, course2020);
const gaps = () => rosterGaps(book()).map(({ kind }) => kind);
const found = (login: string) => openAnomalies(book(), login, 'lab3').map(({ kind }) => kind);
const inNorth = () => [...server.repository('lab3-north').members];
const groups = (...rows: string[]) =>
  writeInto(folder, { 'groups.csv': `lab,group,login\n${rows.map((row) => `3,${row}\n`).join('')}` });

function create(lab = 3, more = {}) {
  const options = { what: 'create' as const, dryRun: false, org: 'course', labs: [lab], private: folder };
  const files = async () => new Map([['README.md', Buffer.from('Labs')]]);
  return repositoriesCommand(course2020, { ...options, ...more }, files, variables());
}

async function review(answer: boolean, isAttended = false) {
  const access = connect(variables());
  const all = await access.github.repositories('course');
  server.requests.length = 0;
  await reviewAccess(access, ORGANIZATION, all, book());
  return withdrawAccess(access, ORGANIZATION, all, book(), toWithdraw(book(), isAttended), () => answer);
}

function pushed(...pushes: [login: string, days: number][]) {
  const body = pushes.map(([login, days]) => ({
    after: 'a'.repeat(40),
    ref: 'refs/heads/main',
    timestamp: day(days),
    activity_type: 'push',
    actor: server.user(login),
  }));
  server.replies.set('/repos/course/lab3-north/activity', [{ body }]);
}

beforeEach(async () => {
  setNow(day(-10));
  server = new FakeGitHub(['ann', 'bob', 'bobby']);
  await server.start();
  folder = folderWith({ 'roster.csv': 'login\nann\nbob\n' });
  groups('north,ann', 'north,bob');
  printed = '';
  vi.spyOn(console, 'log').mockImplementation((text) => {
    printed += `${text}\n`;
  });
});
afterEach(async () => {
  vi.restoreAllMocks();
  await server.stop();
});

describe('access that no longer fits', () => {
  it.each([true, false])('is withdrawn only after a yes (invitation accepted: %s)', async (isAccepted) => {
    server.acceptsInvitations = isAccepted;
    await create();
    pushed(['teacher', -12], ['ann', -11]);
    groups('north,ann', 'south,bob');
    expect(await create()).toBe(1);
    await review(false);
    expect([inNorth(), gaps()]).toEqual([['ann', 'bob'], ['stray-access']]);
    await review(true);
    expect([inNorth(), gaps(), found('bob')]).toEqual([['ann'], [], isAccepted ? ['group-changed'] : []]);
  });

  it('is only listed if staff gave it, and takes one request for each repository', async () => {
    groups('north,ann', 'south,bob');
    await create();
    await review(true);
    expect(server.requests).toHaveLength(2);
    server.invite('lab3-north', 'bob', 'accepted');
    await review(true);
    expect([inNorth(), gaps()]).toEqual([['ann', 'bob'], ['stray-access']]);
  });

  it('stays after a mistake in a table if no person answers, until the student has left', async () => {
    await create();
    groups('north,ann');
    for (const row of ['bob,Bob', ',Bob', 'bobby,Bob', '']) {
      writeInto(folder, { 'roster.csv': `login,name\nann,Ann\n${row}\n` });
      await review(true);
      expect(inNorth()).toEqual(['ann', 'bob']);
      expect(gaps()).toContain('stray-access');
    }
    writeInto(folder, { 'left.csv': 'login\nbob\n' });
    await review(true);
    expect(inNorth()).toEqual(['ann']);
  });

  it('keeps a personal page from being published', async () => {
    await create(1);
    server.invite('lab1-ann', 'bob', 'accepted');
    await review(true);
    const access = connect(variables());
    const all = await access.github.repositories('course');
    expect(await publishLabs(access, ORGANIZATION, all, termOf(book()), ['lab1'])).toBe(1);
    expect(printed).toMatch(/lab1-ann: not published, because bob .*\n0 repositories updated, 1 unchanged/);
  });

  it('publishes no personal page while it is unknown', async () => {
    await create(1);
    const access = connect(variables());
    const all = await access.github.repositories('course');
    expect(
      await publishLabs(access, ORGANIZATION, all, termOf(book()), ['lab1'], undefined, ['lab1-ann']),
    ).toBe(1);
    expect(printed).toMatch(/0 repositories updated, 1 unchanged\nNothing was published to 1 repository/);
  });

  it.each(['login,name,email', 'username,first_name,last_name'])(
    'leaves out staff who were students (%s)',
    async (columns) => {
      await create(1);
      server.invite('lab1-ann', 'bob', 'accepted');
      await review(false);
      const gapsAs = (role: string) => {
        writeInto(folder, {
          'roster.csv': `${columns},role\nann,,,\nbob,,,${role}\n`,
          'left.csv': 'login\nbob\n',
        });
        return gaps();
      };
      expect(gapsAs('dropped')).toContain('stray-access');
      expect(gapsAs('ta')).toEqual([]);
    },
  );

  it('is on the agenda of `deadline`, unless another lab is named', async () => {
    await create();
    writeInto(folder, { 'left.csv': 'login\nbob\n' });
    const stepsFor = (named?: string[]) => new Agenda(course2020, named, 0).toWithdraw(book());
    const step = { task: 'withdraw', lab: 'lab3', owners: ['north'], logins: ['bob'] };
    expect([stepsFor(), stepsFor(['lab3']), stepsFor(['lab1'])]).toMatchObject([[step], [step], []]);
  });

  it('includes the stranger behind a mistyped login, but no renamed account or group', async () => {
    await create();
    server.renameUser('ann', 'anna');
    writeInto(folder, { 'roster.csv': 'login\nanna\nbobby\n', 'renames.csv': 'old,new\nbob,bobby\n' });
    await review(true, true);
    expect([inNorth(), gaps()]).toEqual([['anna'], ['no-access']]);
    groups('west,anna', 'west,bobby');
    await review(true, true);
    expect([inNorth(), gaps()]).toEqual([['anna'], ['no-repository']]);
  });
});

describe('handing out a lab', () => {
  it('stops if only other labs have groups, and warns if none has', async () => {
    await expect(create(4)).rejects.toThrow('groups.csv');
    expect(server.repositories.size).toBe(0);
    groups();
    expect([await create(4), gaps()]).toEqual([0, ['no-group']]);
  });

  it('misses groups also if labs share repositories, and only warns in a dry run', async () => {
    await create(1, { names: '{owner}' });
    await expect(create(4, { names: '{owner}' })).rejects.toThrow('groups.csv');
    await create(4, { names: '{owner}', dryRun: true });
    expect(printed).toContain('you must agree');
  });

  it.each([
    ['groups', '"A, B"', 4, 'may be several groups'],
    ['groups', 'B', 3, 'only groups.csv counts'],
    ['groups', 'A', 1, 'lab1 is individual work'],
    ['team', 'A', 4, 'name it Groups'],
  ])("says why it doesn't use the roster's column %s with %s for Lab %i", async (column, cell, lab, why) => {
    writeInto(folder, { 'roster.csv': `login,${column}\nann,A\nbob,${cell}\n` });
    await create(lab, { dryRun: true });
    expect(printed).toContain(why);
  });

  it('invites a member who can only read', async () => {
    const body = [{ ...server.user('bob'), permissions: { push: false, admin: false } }];
    server.replies.set('/repos/course/lab3-north/collaborators', [{ body }]);
    await create();
    expect(inNorth()).toContain('bob');
  });

  it('notices access that staff gave late, and never moves the start of one who had access', async () => {
    server.rules.uninvitable = { bob: 422 };
    await create();
    server.rules.uninvitable = {};
    server.invite('lab3-north', 'bob', 'accepted');
    pushed(['teacher', -10], ['bob', 3]);
    writeInto(folder, resultFiles({ owner: 'north', at: day(3) }));
    setNow(day(4));
    await review(true);
    expect([found('ann'), found('bob')]).toEqual([[], ['late-repository']]);
    server.repository('lab3-north').members.clear();
    await review(true);
    await create();
    const starts = book().searches[0]?.members?.map(({ startedAt }) => startedAt && Date.parse(startedAt));
    expect(starts).toEqual([undefined, Date.parse(day(3))]);
  });

  it('invites students if the token cannot list collaborators', async () => {
    server.rules.scopes = 'repo, workflow';
    server.replies.set('/repos/course/lab3-north/collaborators', [{ status: 403 }]);
    expect([await create(), inNorth()]).toEqual([0, ['ann', 'bob']]);
    expect(printed).toContain('lacks the scope `read:org`');
  });

  it('holds back a student who cannot be invited, and later for the days without access', async () => {
    server.rules.uninvitable = { bob: 422 };
    await create();
    storeCollected(folder, { searches: book().searches.map(({ isPending, ...search }) => search) });
    expect([gaps(), found('bob')]).toEqual([['no-access'], ['invitation']]);
    server.rules.uninvitable = {};
    setNow(day(3));
    await create();
    expect([gaps(), found('bob')]).toEqual([['late-start'], ['late-repository']]);
    writeInto(folder, resultFiles({ owner: 'north', at: day(4) }));
    expect([found('ann'), found('bob')]).toEqual([[], ['late-repository']]);
    writeInto(folder, {
      'adjustments.csv':
        'id,login,lab,kind,value,reason,by,at\na1,bob,3,late-registration,3,new,ta,2020-02-01\n',
    });
    expect(found('bob')).toEqual([]);
  });
});

it('counts a student outside the team as a member only from their first push', async () => {
  server.create('lab3-north').team.push('ann');
  const { github } = connect(variables());
  const repository = await github.repository('course', 'lab3-north');
  const joined = async () => {
    const owner = { lab: 'lab3', owner: 'north', members: ['ann', 'bob'] };
    const members = await findMembers(github, 'course', repository, book(), owner);
    storeCollected(folder, { searches: [{ ...owner, members, authors: [], names: '', findings: [] }] });
    return members.map(({ since }) => since && Date.parse(since));
  };
  expect(await joined()).toEqual([undefined, Date.parse(day(-10))]);
  setNow(day(-5));
  pushed(['ann', -6]);
  expect(await joined()).toEqual([undefined, Date.parse(day(-5))]);
  pushed(['bob', -7], ['ann', -6]);
  expect(await joined()).toEqual([undefined, Date.parse(day(-7))]);
});

it.each([
  ['Cy,17,', '17'],
  ['Cy,17,', 'cy'],
  [',,Cy@x.org', 'cy@x.org'],
  ['"Cedar, Cy",,', 'Cedar, Cy'],
  ['Bob,,', 'bob (no login)'],
])('keeps the term open for the row %s without a login, until %s has left', (row, login) => {
  writeInto(folder, { 'roster.csv': `login,name,studentId,email\nann,,,\nbob,,,\n,${row}\n` });
  const author = { by: 'ta', at: day(-10) };
  const edits = perform(folder, book, { type: 'left', lab: '', name: '', values: { login } }, author);
  expect([gaps(), book().students.length]).toEqual([[], 2]);
  undo(folder, book, edits, author);
  expect(rosterGaps(book())).toMatchObject([{ kind: 'no-login', keepsOpen: true }]);
});
