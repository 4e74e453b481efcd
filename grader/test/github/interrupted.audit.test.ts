import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { git } from '../../src/git.ts';
import { root } from '../handout/handout.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { FakeGitHub } from './server.ts';

const MOMENTS = 20;
const STUDENTS = ['ann', 'bob', 'cat'];

describe('npm run deadline has the same result after it was killed', () => {
  const github = new FakeGitHub(STUDENTS);
  const home = scratchFolder();
  const folder = join(home, 'private');
  afterAll(() => github.stop());
  const start = (...args: string[]) =>
    execa(process.execPath, [join(root, 'grader', 'bin', 'run.mjs'), ...args, '--private', folder], {
      cwd: home,
      env: github.variables,
      reject: false,
    });
  const deadline = () => start('deadline', '--lab', '1', '--by', 'ta', '--yes');
  const state = () => ({
    submissions: readFileSync(join(folder, 'submissions.csv'), 'utf8'),
    releases: readFileSync(join(folder, 'releases.jsonl'), 'utf8').replaceAll(/"at":"[^"]*"/g, ''),
    posts: STUDENTS.map((login) =>
      github
        .repository(`lab1-${login}`)
        .issues.map(({ body, comments, state }) => [state, body, ...comments]),
    ),
    pages: STUDENTS.map((login) =>
      git(github.repository(`lab1-${login}`).folder, ['rev-parse', 'feedback^{tree}']).toString('utf8'),
    ),
  });
  let requestCount = 0;
  let expected = {};
  let count = 0;

  beforeAll(async () => {
    await github.start();
    mkdirSync(folder);
    writeFileSync(join(folder, 'roster.csv'), `login\n${STUDENTS.join('\n')}\n`);
    const course = JSON.parse(readFileSync(join(root, 'labs', 'course.json'), 'utf8'));
    writeFileSync(join(folder, 'course.json'), JSON.stringify({ ...course, year: 2021 }));
    await start('repositories', 'create', '--org', 'course', '--lab', '1');
    await github.push('lab1-ann', '.', '2021-01-20T12:00:00Z');
    await github.push('lab1-bob', 'classes.ts', '2021-02-20T12:00:00Z');

    github.onRequest = () => requestCount++;
    await deadline();
    expected = state();
    count = requestCount;
  });

  it.each([...Array(MOMENTS).keys()])('at moment %i', async (moment) => {
    // Results are kept: grading them again would take longest, and each is written at once.
    for (const name of ['submissions.csv', 'releases.jsonl', 'seen.jsonl', 'repositories', 'report'])
      rmSync(join(folder, name), { recursive: true, force: true });
    for (const login of STUDENTS)
      git(github.repository(`lab1-${login}`).folder, ['update-ref', '-d', 'refs/heads/feedback']);
    for (const login of STUDENTS) github.repository(`lab1-${login}`).issues.length = 0;
    const running = deadline();
    const last = Math.floor((moment * count) / MOMENTS);
    requestCount = 0;
    github.onRequest = () => {
      if (requestCount++ === last) setTimeout(() => running.kill('SIGKILL'), (moment % 5) * 300);
    };
    await running;
    github.onRequest = () => {};
    const { exitCode, stderr } = await deadline();
    expect({ exitCode, stderr, ...state() }, `killed after request ${last}`).toEqual({
      exitCode: 0,
      // The kill may fall into a change of the private folder.
      stderr: expect.toBeOneOf(['', 'An earlier command was interrupted. Its unfinished change was undone.']),
      ...expected,
    });
  });
});
