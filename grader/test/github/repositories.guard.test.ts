import { readdirSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { repositoriesCommand } from '../../src/cli/staff/term/repositories.ts';
import { hashesOf, MANIFEST } from '../../src/course/assignment-manifest.ts';
import { Refused } from '../../src/platforms/github/api.ts';
import { connect, repositoryUrls } from '../../src/platforms/github/organization.ts';
import { writeInto } from '../gradebook/folders.ts';
import { course2020 } from '../gradebook/records.ts';
import { git } from '../handout/handout.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { FakeGitHub } from './server.ts';

let server: FakeGitHub;
let folder = '';
let printed: string[] = [];
const variables = () => ({ ...server.variables, GITHUB_SECOND_MS: '0' });
const files = async () => new Map([['.github/workflows/check.yml', Buffer.from('on: push\n')]]);
const writes = () => server.requests.filter((one) => !one.startsWith('GET'));
const invited = () => [...server.repositories.values()].flatMap(({ members }) => [...members]);

function create(options = {}, makeTree = files) {
  printed = [];
  const all = {
    what: 'create' as const,
    dryRun: false,
    org: 'course',
    labs: [1],
    private: folder,
    ...options,
  };
  return repositoriesCommand(course2020, all, makeTree, variables());
}

beforeEach(async () => {
  server = new FakeGitHub(['ann', 'bob_uni']);
  await server.start();
  folder = scratchFolder();
  writeInto(folder, { 'roster.csv': 'login,name\nann,Ann\nbob_uni,Bob\n' });
  vi.spyOn(console, 'log').mockImplementation((text: string) => void printed.push(text));
});
afterEach(async () => {
  vi.restoreAllMocks();
  await server.stop();
});

describe('npm run repositories -- create', () => {
  it.each([
    [{ scopes: 'repo, read:org' }, /`workflow`/],
    [{ scopes: 'public_repo, workflow' }, /`repo`/],
    [{ basePermission: 'read', members: ['ANN'] }, /base permission.*ANN/],
    [{ basePermission: 'write', lacks: ['members'] }, /base permission/],
    [{ lacks: ['settings'], members: ['ann'] }, /can't read the base permission.*ann.*`admin:org`/],
    [{ lacks: ['settings', 'members'] }, /can't list the members.*Administration/],
    [{ lacks: ['settings'], scopes: 'repo, workflow' }, /can't list the members/],
    [{ membership: { state: 'active', role: 'member' } }, /owner/],
    [{ membership: { state: 'pending', role: 'admin' }, scopes: 'repo' }, /workflow.*invitation/s],
  ])('changes nothing with %j', async (rules, message) => {
    Object.assign(server.rules, rules);
    await expect(create()).rejects.toThrow(message);
    await expect(create({ dryRun: true })).rejects.toThrow(message);
    expect(writes()).toEqual([]);
    expect(readdirSync(folder)).toEqual(['roster.csv']);
  });

  it.each([
    [{ plan: { name: 'free' }, scopes: 'repo, workflow' }, /force pushes/],
    [{ plan: { name: 'free' }, lacks: ['settings'] }, /force pushes/],
    [{ plan: { name: 'team', seats: 1 } }, /seat/],
    [{ plan: { name: 'team' } }, /2 students.* 1,?500 pushes.*set a budget/],
    [{ basePermission: 'read', members: ['ta'] }, /base permission/],
    [{ lacks: ['settings'] }, /base permission/],
  ])('succeeds and warns once with %j', async (rules, message) => {
    Object.assign(server.rules, rules);
    expect(await create()).toBe(0);
    expect(printed.filter((one) => message.test(one))).toHaveLength(1);
    expect(invited()).toEqual(['ann', 'bob_uni']);
  });

  it('needs to know the base permission only for a new repository', async () => {
    await create();
    Object.assign(server.rules, { lacks: ['settings'], members: ['ann'] });
    await expect(create()).resolves.toBeLessThan(2);
    await expect(create({ labs: [2] })).rejects.toThrow("can't read the base permission");
  });

  it.each(['create', 'update'])('%s leaves an internal repository alone', async (what) => {
    await create();
    Object.assign(server.repository('lab1-ann').fields, { private: true, visibility: 'internal' });
    expect(await create({ what })).toBe(1);
    expect(printed.join()).toContain('lab1-ann: needs attention: it is internal');
  });

  it('creates nothing if the assignment cannot be made', async () => {
    await expect(create({}, () => Promise.reject(new Error('leak')))).rejects.toThrow('leak');
    expect(writes()).toEqual([]);
  });

  it('stops at the first repository if the token cannot push workflows, and continues with one that can', async () => {
    server.rules.lacks = ['workflows'];
    await expect(create()).rejects.toThrow('Workflows');
    await expect(create()).rejects.toThrow('Workflows');
    expect(writes()).toHaveLength(1);
    server.rules.lacks = [];
    server.rules.guardPushes(server.repository('lab1-ann').folder);
    expect(await create()).toBe(0);
  });

  it('names the permission that the token lacks', async () => {
    server.rules.lacks = ['administration'];
    await expect(create()).rejects.toThrow('administration=write');
    server.rules.lacks = ['issues'];
    expect(await create()).toBe(1);
    expect(printed.join()).toContain('issues=write');
  });

  it('renews an expired invitation, and leaves a valid one', async () => {
    server.acceptsInvitations = false;
    await create();
    server.invite('lab1-ann', 'ann', 'expired');
    server.requests.length = 0;
    await create({ dryRun: true });
    expect(writes()).toEqual([]);
    expect(await create()).toBe(0);
    expect(server.repository('lab1-ann').invitations.get('ann')?.expired).toBe(false);
    expect(writes().join()).not.toContain('bob');
  });

  it.each([403, 422] as const)(
    'names the student whose invitation gets %i, and invites the others',
    async (status) => {
      server.rules.uninvitable = { ann: status };
      expect(await create()).toBe(1);
      expect(printed.join('\n')).toMatch(new RegExp(`invite ann.*${status}`));
      expect(invited()).toEqual(['bob_uni']);
    },
  );

  it('waits more than 35 minutes at a limit without headers', async () => {
    Object.assign(server.rules, { writesLeft: 1, limitedWrites: 8 });
    expect(await create()).toBe(0);
    const minutes = printed.map((one) => Number(/(\d+) min/.exec(one)?.[1] ?? 0));
    expect(minutes.reduce((a, b) => a + b)).toBeGreaterThan(35);
    expect(invited()).toEqual(['ann', 'bob_uni']);
  });

  it('stops at a limit that does not end', async () => {
    Object.assign(server.rules, { writesLeft: 1, limitedWrites: 1000 });
    await expect(create()).rejects.toThrow('rate limit');
  });

  it('creates nothing twice when replies are lost', async () => {
    for (const path of [
      'orgs/course/repos',
      'repos/course/lab1-ann/rulesets',
      'repos/course/lab1-ann/labels',
    ])
      server.lostReplies.add(`POST /${path}`);
    expect(await create()).toBe(0);
    expect(writes()).toHaveLength(8);
  });

  it('follows a renamed login, and does not invite the stranger who took it over', async () => {
    await create();
    server.renameUser('ann', 'anna');
    server.accounts.add('ann');
    expect(await create()).toBe(0);
    writeInto(folder, { 'roster.csv': 'login,name\nanna,Ann\nbob_uni,Bob\n' });
    expect(await create()).toBe(0);
    expect(invited()).toEqual(['anna', 'bob_uni']);
  });

  it("keeps a renamed repository, unless it is an earlier student's", async () => {
    for (const [owner, login] of [
      ['ann', 'ann'],
      ['bob_uni', 'earlier'],
    ] as const) {
      server.create(`lab1-${owner}`).members.add(login);
      server.renameRepository(`lab1-${owner}`, `of-${login}`);
    }
    expect(await create()).toBe(0);
    expect([...server.repositories.keys()]).toEqual(['of-ann', 'of-earlier', 'lab1-bob_uni']);
  });

  it('links to the host of the repositories', async () => {
    await create();
    expect(repositoryUrls(folder)({ lab: 'lab1', owner: 'ann' })).toBe(
      'https://github.example/course/lab1-ann',
    );
  });
});

describe('the client', () => {
  const COMMENTS = '/repos/course/lab1-ann/issues/1/comments';
  const client = () => connect(variables()).github;
  function ask() {
    server.create('lab1-ann');
    return server.openIssue('lab1-ann', {
      login: 'ann',
      body: '',
      labels: [],
      created_at: '2026-03-01T10:00:00Z',
    });
  }

  it.each([403, 404, 410])('takes status %i for neither an empty list nor an answer', async (status) => {
    const issue = ask();
    server.failures.push({ status });
    await expect(client().issues('course', 'lab1-ann', 'open')).rejects.toThrow(Refused);
    server.replies.set(COMMENTS, [{ body: [] }, { status }]);
    await expect(client().answer('course', 'lab1-ann', 1, 'Yes')).rejects.toThrow(Refused);
    expect(issue.state).toBe('open');
  });

  it('comments once when the reply is lost', async () => {
    const issue = ask();
    server.lostReplies.add(`POST ${COMMENTS}`);
    await client().answer('course', 'lab1-ann', 1, 'Yes');
    expect(issue).toMatchObject({ state: 'closed', comments: ['Yes'] });
  });

  it.each([
    { status: 429 },
    { status: 403, headers: { 'retry-after': '2100' } },
    { status: 403, body: { message: 'You have triggered an abuse detection mechanism' } },
    {
      status: 422,
      body: { message: 'Validation Failed', errors: [{ message: 'was submitted too quickly' }] },
    },
  ])('waits after %j', async (reply) => {
    server.failures.push(reply);
    expect(await client().user('ann')).toEqual(server.user('ann'));
  });

  it('does not take a refused invitation for a missing account', async () => {
    server.failures.push({ status: 404 });
    await expect(client().invite('course', 'lab1-ann', 'ann')).rejects.toThrow(Refused);
  });

  it('explains an address that is not that of the API', async () => {
    expect(() => connect({ ...variables(), GITHUB_API_URL: 'no address' })).toThrow('/api/v3');
    server.failures.push({ headers: { 'content-type': 'text/html' }, body: '<html>' });
    await expect(client().repositories('course')).rejects.toThrow('/api/v3');
  });
});

describe('a repository for several labs', () => {
  async function treeOf(ids: string[]) {
    const tree = new Map(ids.map((id) => [`${id}.md`, Buffer.from(id)]));
    const tool = { name: 'distributed-systems-labs', version: '0.1.0' };
    const manifest = {
      schema: 'lab-handout/1',
      tool,
      labs: ids,
      student: [],
      given: [],
      files: hashesOf(tree),
    };
    return tree.set(MANIFEST, Buffer.from(JSON.stringify(manifest)));
  }
  const run = (options) => create(options, (labs) => treeOf(labs.map(({ manifest }) => manifest.id)));
  const paths = () => git(server.repositories.get('labs-ann').folder, 'ls-tree', '--name-only', 'main');

  it.each(['create', 'update'])(
    'gains a lab with %s, and loses only one that the course lacks',
    async (what) => {
      await create({ names: 'labs-{owner}' }, () => treeOf(['lab1', 'lab9']));
      await run({ what, labs: [2], dryRun: true });
      expect(await paths()).toBe('handout.json\nlab1.md\nlab9.md');
      await run({ what, labs: [2] });
      expect(printed).toContain(
        'labs-ann: Lab 2 added, Lab 9 removed (course.json no longer lists it), 2 files updated',
      );
      await run({ what, labs: [1] });
      expect(await paths()).toBe('handout.json\nlab1.md\nlab2.md');
    },
  );

  it('gets no lab that only its own manifest names', async () => {
    const forged = (await treeOf(['lab1', 'lab5'])).get(MANIFEST);
    await create({ names: 'labs-{owner}' }, async () => (await treeOf(['lab1'])).set(MANIFEST, forged));
    expect(await run({ what: 'update' })).toBe(1);
    expect(printed.join()).toContain("lists Lab 5, which this term hasn't handed out");
    expect(await paths()).toBe('handout.json\nlab1.md');
  });

  it('stops no other repository if its manifest is damaged', async () => {
    await create({ names: 'labs-{owner}' }, async () => new Map([[MANIFEST, Buffer.from('{')]]));
    expect(await run({ labs: [2] })).toBe(1);
    expect(printed.join()).toMatch(/labs-ann: needs attention.*labs-bob_uni: needs attention/s);
  });
});
