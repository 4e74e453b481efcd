import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readLab } from '../../src/course/catalogue.ts';
import { GitError, git, line } from '../../src/git.ts';
import type { GitHub, PushEvent } from '../../src/platforms/github/client.ts';
import { Clone } from '../../src/platforms/github/clone.ts';
import { collectOne } from '../../src/platforms/github/pushes.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { storeCollected } from '../../src/term/gradebook/facts/store/from-github.ts';
import { addLines } from '../../src/term/grading/submissions-file.ts';
import { folderWith, ROSTER } from '../gradebook/folders.ts';
import { course2020, daysAfter } from '../gradebook/records.ts';
import { root } from '../handout/handout.ts';

const lab = readLab(1);
const FOLDER = `skeletons/${lab.manifest.folder}`;
const STARTER = readFileSync(join(root, FOLDER, 'classes.ts'), 'utf8');
const day = (days: number) => daysAfter('lab1', days);

function student() {
  const [folder, own] = [folderWith({ 'roster.csv': ROSTER }), folderWith({})];
  const env = { GIT_COMMITTER_DATE: day(-9) };
  const run = (...args: string[]) =>
    line(git(own, ['-c', 'user.name=A', '-c', 'user.email=a@example.org', ...args], { env }));
  const listed = { pushes: [] as PushEvent[], runs: [] as PushEvent[] };
  const github = {
    pushes: async () => listed.pushes,
    workflowRuns: async () => listed.runs,
  } as unknown as GitHub;
  const record = (days?: number) => {
    const commit = run('rev-parse', 'HEAD');
    const branch = run('branch', '--show-current');
    const otherBranch = branch === 'main' ? undefined : branch;
    if (days !== undefined) listed.pushes.push({ commit, at: day(days), isForced: false, otherBranch });
    return commit;
  };
  /** Without `days`, GitHub doesn't list the push. Without `text`, it deletes the lab. */
  const push = (text: string | undefined, days?: number, file = 'classes.ts') => {
    if (text === undefined) rmSync(join(own, FOLDER), { recursive: true });
    else writeFileSync(join(own, FOLDER, file), text);
    run('add', '-A');
    run('commit', '--allow-empty', '-qm', 'Work');
    return record(days);
  };
  const reset = (commit: string, days?: number) => {
    run('reset', '--hard', commit);
    record(days);
  };
  const path = join(folder, 'submissions.csv');
  const edit = (from: string, to: string) =>
    writeFileSync(path, readFileSync(path, 'utf8').replace(from, to));
  const collect = async (course = course2020) => {
    const found = await collectOne(
      { github, token: '', org: 'course', lab, book: readBook(folder, course) },
      { owner: 'ada', members: ['ada'] },
      { name: 'lab1-ada', default_branch: 'main', clone_url: `file://${own}`, html_url: '' },
    );
    addLines(folder, found.lines);
    const rows = readBook(folder, course2020).workOf('ada')[0]?.pushes ?? [];
    return { ...found, rows, commits: rows.map(({ commit }) => commit), text: readFileSync(path, 'utf8') };
  };
  cpSync(join(root, FOLDER), join(own, FOLDER), { recursive: true });
  run('init', '-b', 'main');
  run('config', 'uploadpack.allowAnySHA1InWant', 'true');
  push(STARTER, -9);
  return { folder, own, run, listed, push, reset, edit, collect };
}

describe('collected pushes', () => {
  it('include a force push back within a second, and a deleted lab, but not the starter code again', async () => {
    const { push, reset, collect } = student();
    const [a, b] = [push('a', 0), push('b', 0)];
    reset(a, 0);
    push(STARTER, 1);
    const deleted = push(undefined, 2);
    const { commits, text } = await collect();
    expect(commits).toEqual([a, b, a, deleted]);
    expect((await collect()).text).toBe(text);
  });

  it('have the same hash if only comments and formatting differ', async () => {
    const { push, collect } = student();
    for (const text of ["f('a');", '// Note\r\nf( "a" )', "f('b');"]) push(text, 0);
    const hashes = (await collect()).rows.map(({ codeHash }) => codeHash);
    expect(hashes.map((hash) => hashes.indexOf(hash))).toEqual([0, 0, 2]);
  });

  it('leave out a late comment on the starter code', async () => {
    const { push, collect } = student();
    push(`${STARTER}// Later\n`, 9);
    expect(await collect()).toMatchObject({ commits: [] });
  });

  it('stay when GitHub forgets them, or lists only their workflow runs', async () => {
    const { push, collect, listed } = student();
    const a = push('a', 0);
    const { text } = await collect();
    listed.pushes = [];
    push('a');
    expect(await collect()).toMatchObject({ text, needsReview: false });
    const b = push('b');
    listed.runs = [a, b].map((commit, days) => ({
      commit,
      at: day(days).replace('00Z', '30Z'),
      isForced: false,
    }));
    expect((await collect()).rows).toMatchObject([
      { submittedAt: day(0) },
      { commit: b, timeSource: 'workflow' },
    ]);
  });

  it('end with an unlisted head, whatever its date, until staff enter its time', async () => {
    const { push, collect, edit } = student();
    const commits = [push('a', 0), push('b')];
    const { text } = await collect();
    expect(await collect()).toMatchObject({ text, commits, needsReview: true });
    edit(`${day(0)},commit-unverified`, `${day(1)},staff`);
    expect(await collect()).toMatchObject({ commits, needsReview: false });
  });

  it.each([3, undefined])('keep a corrected time apart from a force push back on day %s', async (days) => {
    const { push, reset, collect, edit } = student();
    const [a, b] = [push('a', 1), push('b', 2)];
    await collect();
    edit(`${day(1)},push`, `${day(0)},staff`);
    reset(a, days);
    const { commits, text } = await collect();
    expect(commits).toEqual([a, b, a]);
    expect(text).not.toContain(`${day(1)},push`);
  });

  it('name the outsider who first pushed their code, and not the one who merged it', async () => {
    const { push, run, listed, collect } = student();
    const by = (login: string) => Object.assign(listed.pushes.at(-1), { actor: { login } });
    const merged = async (text: string, days: number, author: string, merger: string) => {
      run('checkout', '-qB', 'fix');
      push(text, days);
      by(author);
      run('checkout', '-q', 'main');
      run('merge', '-q', '--no-ff', '--no-commit', 'fix');
      push(text, days + 1);
      by(merger);
      const { writtenBy, ownWorkAt } = (await collect()).rows.at(-1);
      return [writtenBy, ownWorkAt];
    };
    push('a', 1);
    expect((await collect()).rows.at(-1).writtenBy).toBeUndefined();
    expect(await merged('b', 2, 'ada', 'tara')).toEqual([undefined, undefined]);
    expect(await merged('c', 4, 'tara', 'ada')).toEqual(['tara', day(2)]);
  });

  it('come with the branches whose work never reached the default branch', async () => {
    const { push, run, collect } = student();
    run('checkout', '-b', 'squashed');
    push(STARTER);
    push('a');
    run('checkout', 'main');
    push('draft');
    run('branch', 'merged');
    push('a', 0);
    run('checkout', '--orphan', 'my/work');
    const commit = push('b');
    expect((await collect()).branches).toMatchObject([{ name: 'my/work', commit }]);
  });
});

it('takes a commit for gone only if the server says so', () => {
  const { own } = student();
  const fetch = (url: string) => new Clone(folderWith({}), url, '').fetchCommit(url, 'f'.repeat(40));
  expect(fetch(`file://${own}`)).toBe(false);
  expect(() => fetch(`file://${own}/not our ref`)).toThrow(GitError);
});

it('takes a branch for merged only if a newer commit repeats its change', async () => {
  const { push, run, collect } = student();
  const text = (words: string) => `${words.replaceAll(' ', '\n')}\n`;
  push(text('old b c d e'), -3);
  push(text('a b c d e bug'), -2);
  run('checkout', '-qb', 'fix');
  push(text('a b c d e'));
  run('checkout', '-q', 'main');
  push('\0');
  push(text('x b c d e bug'), -1);
  expect((await collect()).branches).toMatchObject([{ name: 'fix' }]);
  push(text('x b c d e'));
  push(text('x b c d e more'), 0);
  expect((await collect()).branches).toEqual([]);
});

describe('the time of the files', () => {
  /** Each partner pushed one file on time, and only Bob's is on the default branch. */
  function pair() {
    const one = student();
    one.run('checkout', '-qb', 'work');
    one.push('ann', -1);
    one.run('checkout', '-q', 'main');
    one.push('bob', -2, 'other.ts');
    one.listed.pushes.sort((a, b) => a.at.localeCompare(b.at));
    return one;
  }

  it('is that of the newest one, also if its branch is squashed and no longer listed', async () => {
    const { push, collect, listed } = pair();
    expect((await collect()).branches).toMatchObject([{ name: 'work' }]);
    const commit = push('ann', 7);
    const { rows, text, branches } = await collect();
    expect(rows).toMatchObject([
      { writtenAt: undefined },
      { commit, submittedAt: day(7), writtenAt: day(-1) },
    ]);
    expect(branches).toEqual([]);
    listed.pushes = listed.pushes.filter(({ otherBranch }) => !otherBranch);
    expect((await collect()).text).toBe(text);
  });

  it('is that of the merge if it has new code', async () => {
    const { push, collect } = pair();
    push('ann + bob', 7);
    expect((await collect()).rows).toMatchObject([{}, { writtenAt: day(7) }]);
  });

  it('is restored by going back to a commit in the middle of a push', async () => {
    const { push, collect } = student();
    push('good');
    push('bad', 0);
    push('good', 3);
    expect((await collect()).rows).toMatchObject([{}, { submittedAt: day(3), writtenAt: day(0) }]);
  });

  it('belongs to the first comments, which are submitted too, also from a new clone', async () => {
    const { folder, push, collect } = pair();
    const commit = push('ann // Merged', 7);
    const { rows, text } = await collect();
    expect(rows).toMatchObject([
      {},
      { submittedAt: day(7), writtenAt: day(-1), codeHash: rows[2].codeHash },
      { submittedAt: day(7), writtenAt: day(7), commit },
    ]);
    expect((await collect()).text).toBe(text);
    const clone = join(folder, rows[1].repository);
    rmSync(clone, { recursive: true });
    expect((await collect()).text).toBe(text);
    const show = (file) => line(git(clone, ['show', `${rows[1].commit}:${FOLDER}/${file}`]));
    expect(['classes.ts', 'other.ts'].map(show)).toEqual(['ann', 'bob']);
  });

  it.each([
    ['../../upload.txt', 'ann'],
    ['../../classes.ts', 'ann // Moved'],
  ])('stays when %s is moved into place', async (path, text) => {
    const { push, run, collect } = student();
    push('bob', -2, 'other.ts');
    push('ann', -1, path);
    run('rm', join(FOLDER, path));
    push(text, 7);
    expect((await collect()).rows[1]).toMatchObject({ submittedAt: day(7), writtenAt: day(-1) });
  });

  it('follows a correction after the merge, but only offers a later time', async () => {
    const { push, collect, edit } = pair();
    push('fixed', 1, 'other.ts');
    push('ann', 7);
    await collect();
    edit(`${day(1)},push`, `${day(0)},staff`);
    expect(await collect()).toMatchObject({ rows: [{}, {}, { writtenAt: day(0) }], otherTimes: [] });
    edit(`${day(0)},staff`, `${day(3)},staff`);
    expect(await collect()).toMatchObject({
      rows: [{}, {}, { writtenAt: day(0) }],
      otherTimes: [{ writtenAt: day(3) }],
    });
  });

  it('is only offered for a stored row that was too late, or whose score is released', async () => {
    const { folder, push, collect, edit } = pair();
    push('ann', 7);
    await collect();
    edit(day(-1), day(7));
    const kept = { rows: [{}, { writtenAt: day(7) }], otherTimes: [{ writtenAt: day(-1) }] };
    expect(
      await collect({ ...course2020, slipDays: { ...course2020.slipDays, maxLateDays: 2 } }),
    ).toMatchObject(kept);
    const release = { lab: 'lab1', by: 'ta', at: day(8), reveal: false, scores: { ada: { points: '70' } } };
    writeFileSync(join(folder, 'releases.jsonl'), `${JSON.stringify(release)}\n`);
    expect(await collect()).toMatchObject(kept);
  });

  it('is added to a row of version 8 only if staff were still asked about it', async () => {
    const { folder, push, collect, edit } = pair();
    const commit = push('ann', 7);
    await collect();
    edit(day(-1), '');
    expect((await collect()).rows[1].writtenAt).toBeUndefined();
    const findings = [{ kind: 'merged-branch', name: 'work', commit, pushedAt: day(-1) }];
    storeCollected(folder, {
      searches: [{ lab: 'lab1', owner: 'ada', authors: [], names: '{lab}-{owner}', findings }],
    });
    expect((await collect()).rows[1].writtenAt).toBe(day(-1));
  });
});
