import { cpSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { syntheticResult } from '../../bench/gradebook/results.ts';
import { repositoriesCommand } from '../../src/cli/staff/term/repositories.ts';
import { readLab } from '../../src/course/catalogue.ts';
import { listFiles } from '../../src/files/list.ts';
import { git, line } from '../../src/git.ts';
import { collectLabs } from '../../src/platforms/github/collect.ts';
import { pushPages } from '../../src/platforms/github/feedback-branch.ts';
import { connect } from '../../src/platforms/github/organization.ts';
import { readFolder } from '../../src/submissions/read-folder.ts';
import { keepHandedOut } from '../../src/submissions/starter-history.ts';
import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { openAnomalies } from '../../src/term/gradebook/decisions/confirm.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { readSeen } from '../../src/term/gradebook/facts/store/seen.ts';
import { folderWith, writeInto } from '../gradebook/folders.ts';
import { course2020, daysAfter, POLICY_2020 } from '../gradebook/records.ts';
import { root } from '../handout/handout.ts';
import { runCommand } from '../run-command.ts';
import { FakeGitHub } from './server.ts';

const lab = readLab(3);
const LAB = `skeletons/${lab.manifest.folder}`;
const FILE = `${LAB}/leader-node.ts`;
const OLD = { [FILE]: 'export const starter = 1;\n' };
const work = (version: number) => ({ [FILE]: `export const work = ${version};\n` });
const day = (days: number) => daysAfter('lab3', days);
let server: FakeGitHub;
let folder = '';
let printed: string[] = [];

beforeEach(async () => {
  server = new FakeGitHub(['ann', 'bob']);
  await server.start();
  folder = folderWith({ 'course.json': POLICY_2020 });
  team('ann');
  vi.spyOn(console, 'log').mockImplementation((text) => void printed.push(text));
});
afterEach(async () => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  await server.stop();
});

function team(...logins: string[]) {
  writeInto(folder, {
    'roster.csv': `login\n${logins.join('\n')}\n`,
    'groups.csv': `lab,group,login\n${logins.map((login) => `3,team,${login}\n`).join('')}`,
  });
}

function starterWith(files: Record<string, string>) {
  const tree = folderWith({});
  cpSync(join(root, LAB), join(tree, LAB), { recursive: true });
  writeInto(tree, files);
  return tree;
}

/** Another assistant has handed out this version, and it is in the private folder. */
function keepEarlier(files: Record<string, string>) {
  const course = starterWith(files);
  keepHandedOut(course, [lab]);
  cpSync(join(course, '.lab/starter-code/lab3'), join(folder, 'starter-code/lab3'), { recursive: true });
}

/** All commits claim to be ours. */
function repository(createdOn = -20, first = {}, creator = 'teacher') {
  const made = server.create('lab3-team');
  made.fields.created_at = day(createdOn);
  const tree = starterWith({});
  const options = [
    `--git-dir=${made.folder}`,
    '--work-tree=.',
    '-c',
    'user.name=s',
    '-c',
    'user.email=labs@example.invalid',
  ];
  const run = (days: number, ...args: string[]) =>
    line(git(tree, [...options, ...args], { env: { GIT_COMMITTER_DATE: day(days) } }));
  const push = (days: number, files: Record<string, string>, actor = 'ann') => {
    writeInto(tree, files);
    run(days, 'add', '-A');
    run(days, 'commit', '--allow-empty', '-qm', 'Update the assignment');
    made.actors.set(run(days, 'rev-parse', 'HEAD'), actor);
  };
  push(createdOn, first, creator);
  return { ...made, run, push };
}

async function collect(into = folder) {
  printed = [];
  server.requests.length = 0;
  const access = connect(server.variables);
  const organization = { organization: 'course', names: '{lab}-{owner}' };
  await collectLabs(
    access,
    organization,
    await access.github.repositories('course'),
    into,
    course2020,
    [lab],
    { isQuiet: true },
  );
  return readBook(into, course2020)
    .rowsOf('lab3', 'team')
    .map(({ submittedAt }) => submittedAt);
}

function create() {
  printed = [];
  const options = { what: 'create' as const, dryRun: false, org: 'course', labs: [3], private: folder };
  return repositoriesCommand(
    course2020,
    options,
    async () => new Map([['README.md', Buffer.from('Labs')]]),
    server.variables,
  );
}

const found = (login = 'ann') =>
  openAnomalies(readBook(folder, course2020), login, 'lab3').map(({ kind }) => kind);
const seenAt = () => readSeen(folder).find(({ owner }) => owner === 'team')?.at;

describe('a repository of an earlier term', () => {
  it('gives neither access nor submissions until staff assign it', async () => {
    const { push, members } = repository(-380);
    push(-366, work(1), 'zoe');
    expect([await collect(), found()]).toEqual([[], ['missing-repository']]);
    expect([await create(), [...members]]).toEqual([1, []]);
    const words = / enter -- (.*)`/.exec(printed.join('\n'))[1].split(' ');
    const entered = await runCommand(folder, 'enter', ...words);
    expect(entered.exitCode, JSON.stringify(entered)).toBe(0);
    expect([await create(), [...members]]).toEqual([0, ['ann']]);
    expect([await collect(), found()]).toEqual([[day(-366)], []]);
  });

  it('gets no feedback', async () => {
    const { run } = repository(-380);
    await collect();
    for (const [name, value] of Object.entries(server.variables)) vi.stubEnv(name, value);
    for (const words of ['confirm --student team --reason none --by ta', 'release --by ta', 'publish'])
      expect(
        (await runCommand(folder, ...words.split(' '), '--lab', '3', '--private', folder)).exitCode,
      ).toBe(0);
    expect(run(0, 'branch', '--list', '*feedback')).toBe('');
  });

  it('needs no decision once it is renamed, unless a repeating student goes on in it', async () => {
    const { push, members } = repository(-380);
    members.add('ann');
    push(-366, work(1));
    server.renameRepository('lab3-team', 'lab3-team-2019');
    expect([await create(), await collect(), found()]).toEqual([0, [], []]);
    push(-1, work(2));
    expect([await collect(), found()]).toEqual([[], ['second-repository']]);
  });
});

it('waits for a repository that staff entered after the last collection', async () => {
  repository();
  server.create('elsewhere');
  const awaited = () => termOf(readBook(folder, course2020)).students[0].labs[2].awaited?.source;
  await collect();
  expect(awaited()).toBeUndefined();
  writeInto(folder, { 'repositories.csv': 'lab,owner,repository\nlab3,team,elsewhere\n' });
  expect(awaited()).toBe('github');
  await collect();
  expect(awaited()).toBeUndefined();
});

describe('late code', () => {
  const OTHER = `${LAB}/other.ts`;
  const commented = (version: number) => ({ [FILE]: `// Note\n${work(version)[FILE]}` });
  const lastPush = () => readBook(folder, course2020).workOf('ann')[2].pushes.at(-1);
  const outsider = async () => {
    await collect();
    return [lastPush().writtenBy, lastPush().ownWorkAt];
  };
  const NONE = [undefined, undefined];
  function started() {
    const made = repository();
    made.members.add('ann');
    made.push(-1, work(1));
    return made;
  }

  it('has its pusher only if that is no member, and the code is new', async () => {
    const { push } = started();
    push(2, commented(1), 'tara');
    expect(await outsider()).toEqual(NONE);
    expect(readFileSync(join(folder, 'submissions.csv'), 'utf8')).not.toContain('tara');
    push(3, work(2), 'tara');
    push(4, work(3), 'tara');
    expect(await outsider()).toEqual(['tara', day(-1)]);
    push(5, { [OTHER]: 'export const own = 1;\n' });
    expect(await outsider()).toEqual(NONE);
    push(6, work(4), 'tara');
    expect(await outsider()).toEqual(['tara', day(5)]);
  });

  it('keeps the time that staff gave it, without another question', async () => {
    const { push } = started();
    push(8, work(2), 'tara');
    await collect();
    const words = `enter time --student team --lab 3 --commit ${lastPush().commit} --at ${day(-1)} --by ta`;
    await runCommand(folder, ...words.split(' '), '--private', folder);
    await collect();
    expect(lastPush()).toMatchObject({ submittedAt: day(8), writtenAt: day(-1) });
    expect(readBook(folder, course2020).searchesOf('lab3', 'team')[0].findings).toEqual([]);
  });

  it.each([
    ['unreleased', {}, ['tara', day(-1)]],
    [
      'released',
      { 'releases.jsonl': JSON.stringify({ lab: 'lab3', by: 'ta', at: day(9), reveal: false }) },
      NONE,
    ],
  ])('that was stored without a pusher gets one only before a release: %s', async (_, files, expected) => {
    const { push } = started();
    push(8, work(2), 'tara');
    await collect();
    const text = readFileSync(join(folder, 'submissions.csv'), 'utf8').replace(
      /^((?:.*?,){8}.*?),.*/gm,
      '$1',
    );
    writeInto(folder, { 'submissions.csv': text, ...files });
    expect(await outsider()).toEqual(expected);
  });
});

describe('a group with work', () => {
  it.each([true, false])(
    'holds back only the student who joins it (collected before: %s)',
    async (isCollected) => {
      const { push, members, run } = repository();
      members.add('ann');
      push(-1, work(1));
      if (isCollected) await collect();
      team('ann', 'bob');
      await create();
      await collect();
      const commit = run(0, 'rev-parse', 'HEAD');
      const result = syntheticResult({
        lab: 'lab3',
        owner: 'team',
        commit,
        submittedAt: day(-1),
        failed: [],
        stepCount: 0,
      });
      writeInto(folder, { [`results/lab3/team/${commit}.json`]: JSON.stringify(result) });
      expect([found(), found('bob')]).toEqual([[], ['group-changed']]);
      const path = join(folder, 'collected.json');
      writeInto(folder, {
        'collected.json': readFileSync(path, 'utf8').replace(/(?<="since": ")[^"]+/, day(-2)),
      });
      expect(found('bob')).toEqual([]);
    },
  );

  it('does not hand its repository to other students with the same name', async () => {
    const { push, members } = repository();
    await create();
    push(-1, work(1));
    members.clear();
    team('bob');
    expect([await create(), [...members]]).toEqual([1, []]);
  });
});

describe('earlier starter code', () => {
  it('is no submission: as handed out, with a late comment, or after work', async () => {
    keepEarlier(OLD);
    const { push } = repository(-20, OLD);
    push(1, { [FILE]: `${OLD[FILE]}// Later\n` });
    push(2, work(1));
    push(3, OLD);
    expect(await collect()).toEqual([day(2)]);
  });

  it.each([
    ['github-classroom[bot]', 0],
    ['ann', 1],
    ['teacher', 1],
  ])('that is unknown and comes from %s gives %i submissions', async (creator, count) => {
    repository(-20, OLD, creator);
    expect(await collect()).toHaveLength(count);
  });

  it('costs no late days when staff push it, unlike work that looks like an update', async () => {
    const added = { [`${LAB}/helper.ts`]: 'export const helper = 1;\n' };
    keepEarlier(added);
    const { push } = repository();
    push(-1, work(1));
    push(1, added, 'teacher');
    push(2, { 'README.md': 'Notes' });
    push(3, work(2), 'teacher');
    expect(await collect()).toEqual([day(-1), day(3)]);
  });

  it('is not compared with other uploads, and loses against work in the same upload', () => {
    const course = starterWith(OLD);
    keepHandedOut(course, [lab]);
    for (const path of [LAB, 'labs']) cpSync(join(root, path), join(course, path), { recursive: true });
    vi.stubEnv('DS_LABS_COURSE', course);
    const upload = starterWith(OLD);
    const read = () => readFolder(upload, [{ ...lab }]).labs.get('lab3');
    expect(read()).toMatchObject({ codeHash: undefined });
    cpSync(join(starterWith(work(1)), LAB), join(upload, 'mine'), { recursive: true });
    expect(read()).toMatchObject({ prefix: 'mine/' });
  });
});

describe('collecting again', () => {
  it('sees an owner without a repository, but not one whose repository fails or is gone', async () => {
    let askedAt: number;
    server.onRequest = () => {
      askedAt ??= Date.now();
    };
    await collect();
    const at = seenAt();
    expect(Date.parse(at)).toBeLessThanOrEqual(askedAt);
    rmSync(repository().folder, { recursive: true });
    await collect();
    server.repositories.clear();
    await collect();
    expect(seenAt()).toBe(at);
  });

  it('asks, prints and writes nothing about a repository that only got feedback', async () => {
    const { fields, folder: bare, push, run } = repository();
    Object.assign(fields, { pushed_at: day(-20), open_issues_count: 0 });
    await collect();
    const files = () =>
      listFiles(folder)
        .filter((path) => !/^seen|\.lock/.test(path))
        .map((path) => [path, statSync(join(folder, path)).mtimeMs]);
    const before = files();
    const target = { name: '', html_url: '', default_branch: 'main', clone_url: `file://${bare}` };
    pushPages(target, '', () => new Map([['lab3.md', 'Results']]));
    await collect();
    expect([files(), printed, server.requests.filter((one) => one.includes('/repos/'))]).toEqual([
      before,
      [],
      [],
    ]);
    run(0, 'symbolic-ref', 'HEAD', 'refs/heads/feedback');
    push(0, work(1));
    await collect();
    expect(found()).toEqual(['other-branch']);
  });

  it('gives the same submissions as a first collection', async () => {
    const { push, run } = repository();
    let days = -15;
    const events = [
      () => push(++days, work(days)),
      () => {
        push(++days, work(days));
        run(++days, 'reset', '--hard', 'HEAD~');
      },
      () => rmSync(join(folder, 'submissions.csv')),
      () => rmSync(join(folder, 'repositories'), { recursive: true }),
    ];
    const tables = Object.fromEntries(
      listFiles(folder).map((path) => [path, readFileSync(join(folder, path), 'utf8')]),
    );
    push(days, work(days));
    await collect();
    for (const event of fc
      .sample(fc.shuffledSubarray(events, { minLength: events.length }), { seed: 1, numRuns: 1 })
      .flat()) {
      event();
      expect(await collect()).toEqual(await collect(folderWith(tables)));
      expect(listFiles(folder)).toContain('repositories/lab3/team.git/HEAD');
    }
  });
});
