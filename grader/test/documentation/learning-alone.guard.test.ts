/** A person learns alone, from the clone to a finished lab. The tests run in order, on one folder. */
import { appendFileSync, cpSync, existsSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { applyMutant, readMutants } from '../../src/authoring/lab/mutants.ts';
import { privateFolder, readLab } from '../../src/course/catalogue.ts';
import { sha256 } from '../../src/files/hash.ts';
import { realPath } from '../../src/files/real-path.ts';
import { writeFile } from '../../src/files/write.ts';
import { solutionOf } from '../cli/submissions.ts';
import { command, git, root, writeAssignment } from '../handout/handout.ts';
import { COURSE_TALK } from '../learn/course-talk.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { followPage } from './shown-output.ts';

const folder = join(scratchFolder(), 'my-labs');
const read = (path: string): string => readFileSync(join(folder, path), 'utf8');
const note = join(root, '.lab', 'learn', sha256(realPath(folder)).slice(0, 16));
afterAll(() => rmSync(note, { force: true }));

/** Runs a command without a git identity. */
async function shell(line: string, cwd: string): Promise<string> {
  const env = { GIT_CONFIG_GLOBAL: '/dev/null', GIT_CONFIG_NOSYSTEM: '1', npm_config_loglevel: 'silent' };
  return (await execa(line, { shell: true, cwd, env, reject: false, all: true })).all;
}

/** Runs a command in her folder, and expects no talk of a course. */
async function screen(words: string, exitCode: number): Promise<string> {
  const result = await command(folder, ...words.split(' '));
  const text = `${result.stdout}\n${result.stderr}`;
  expect([result.exitCode, text.replace(/\s+/g, ' ').match(COURSE_TALK)], text).toEqual([exitCode, null]);
  return text;
}

it('prints what the manual shows', () =>
  followPage('docs/learning-alone.md', {
    save: () => {},
    run: async (line) => {
      if (line !== 'npm start')
        return (await shell(line.replace('../my-labs', folder), root)).replaceAll(folder, '../my-labs');
      symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
      expect(await screen('start', 0)).toContain('npm run lab1 -- --check');
      await screen('lab3 --check', 1);
      return shell(line, folder);
    },
  }));

it('writes no talk of a course, no dead link, and no path of this machine', async () => {
  const paths = (await git(folder, 'ls-files')).split('\n');
  expect(paths.filter((path) => /^(\.github|solutions-private|RULES|labs\/course)/.test(path))).toEqual([]);
  expect(paths.filter((path) => [root, folder].some((own) => read(path).includes(own)))).toEqual([]);
  for (const path of paths.filter((one) => /\.md$|^skeletons\/|^package\.json$/.test(one)))
    expect.soft(read(path).match(path.endsWith('.ts') ? /staff|graded/gi : COURSE_TALK), path).toBeNull();
  for (const path of paths.filter((one) => one.endsWith('.md')))
    for (const [link, file, anchor] of read(path).matchAll(/\]\((?!https?:)([^)#\s]*)#?([^)\s]*)\)/g)) {
      const target = file === '' ? path : join(dirname(path), file);
      expect.soft(existsSync(join(folder, target)), `${path}: ${link}`).toBe(true);
      if (anchor === '') continue;
      const headings = read(target).match(/(?<=^#+ ).*/gm);
      const anchors = headings.map((text) =>
        text
          .toLowerCase()
          .replace(/[^\w -]/g, '')
          .replaceAll(' ', '-'),
      );
      expect.soft(anchors, `${path}: ${link}`).toContain(anchor);
    }
});

it('has seven labs whose public checks give 100 points', () => {
  const totals = readdirSync(join(folder, 'dist/labs')).map((name) =>
    JSON.parse(read(`dist/labs/${name}`)).expected.reduce((sum, { points }) => sum + points, 0),
  );
  expect(totals).toEqual(Array(7).fill(100));
});

it.each(['--help', 'lab4 --help', 'lab6', 'test'])('speaks of no course in %s', (words) => screen(words, 0));

it('shows the other labs if one is unreadable', async () => {
  const huge = join(folder, 'skeletons/lab6-raft/huge.ts');
  writeFile(huge, '// filler\n'.repeat(2_000_000));
  const text = await screen('start', 0).finally(() => rmSync(huge));
  expect(text).toMatch(/Lab 6[^\n]*unreadable files.*lab3 -- --check --only stage1/s);
});

it.each([
  ['--check --only stage1', 1],
  ['--explore', 2],
])('speaks of no course when %s finds a changed given file', async (option, exitCode) => {
  const own = 'skeletons/lab5-multipaxos';
  writeFile(join(folder, own, 'messages.ts'), 'export {};');
  appendFileSync(join(folder, own, 'replica.ts'), 'const = {');
  onTestFinished(() => git(folder, 'checkout', '--', own));
  const notice = 'Note: changed, but checked with the original: messages.ts';
  expect(await screen(`lab5 ${option}`, exitCode)).toContain(notice);
  expect(await shell(`npm run lab5 -- ${option} --impl ${join(folder, own)}`, root)).toContain(notice);
});

it('follows her from a finished lab to an unsafe one', async () => {
  const own = join(folder, 'skeletons/lab3-failure-detector');
  cpSync(solutionOf(3), own, { recursive: true });
  expect(await screen('start', 0)).toMatch(/Lab 3.* 0 of 100 points, changed since/);
  const finished = await screen('lab3 --check', 0);
  expect(finished).toMatch(/^100 of 100 points\.$/m);
  const [, cd, hidden, reference] = /^ {2}(cd .*)\n {2}(.*)\n.*reference:\n {2}(.*)/m.exec(finished);
  for (const before of ['', `${cd} && `])
    expect(await shell(`${before}ls ${reference}`, folder)).toContain('leader-node.ts');
  const inClone = await shell(`${cd} && ${hidden}`, folder);
  expect(inClone).toMatch(/^100 of 100 points\.$.*reference:/ms);
  expect(inClone).not.toContain('Run the hidden checks');
  await screen('lab3 --check --only stage1', 0);
  expect(await screen('start', 0)).toMatch(/✓ Lab 3[^\n]* 100 of 100 points\n.*npm run lab4 -- --check/s);

  await screen('lab6 --check --only stage1', 1);
  expect(await screen('start', 0)).toMatch(/Lab 6[^\n]*no full check yet.*npm run lab6 -- --check/s);

  const lab = readLab(4);
  const demo = JSON.parse(readFileSync(join(privateFolder(lab), 'demo.json'), 'utf8'));
  const mutant = readMutants(lab).find(({ name }) => name === demo.mutant);
  applyMutant(lab, mutant, join(folder, 'skeletons/lab4-paxos'));
  expect(await screen('start', 0)).toContain('npm run lab4 -- --check');
  expect(await screen('lab4 --check', 1)).toMatch(
    /^\d+ points, limited to 60 because the check pn-races broke/m,
  );
  expect(await screen('lab4 --replay pn-races', 1)).not.toMatch(/\d+ of \d+ points/);
  expect(await screen('start', 0)).toMatch(/Lab 4.* 60 of 100 points, unsafe in pn-races\n/);
  expect(read('.lab/lab4-pn-races.html').match(/\b(staff|grading|classroom)\b/gi)).toBeNull();

  writeFile(join(folder, '.lab/progress/lab4.json'), '{');
  expect(await screen('start', 0)).toMatch(/Lab 4.*damaged record/);
});

it('runs the hidden checks with the command in her README', async () => {
  const [line] = read('README.md').match(/^npm run .* --impl .*/m);
  const result = JSON.parse(await shell(`${line.replace('PATH/TO', dirname(folder))} --json`, root));
  expect(result).toMatchObject({ points: 100, scope: 'all', isSelfStudy: true });
  expect(result.checks.some(({ hidden }) => hidden)).toBe(true);
});

it('updates her folder in the middle of her work', async () => {
  appendFileSync(join(folder, 'README.md'), 'My notes\n');
  const before = await git(folder, 'diff');
  rmSync(join(folder, 'dist/cli.cjs'));
  rmSync(join(folder, 'skeletons/lab7-transactions/server.ts'));
  expect((await command(root, 'learn', folder)).stdout).toContain('Updated 2 files');
  expect(await git(folder, 'diff')).toBe(before);
});

it('refuses the wrong kind of folder, and writes nothing', async () => {
  const refusal = (text: string) => ({ exitCode: 2, stderr: expect.stringContaining(text) });
  expect(await command(root, 'handout', '--update', folder)).toMatchObject(refusal('`learn` made it'));
  const other = scratchFolder();
  writeFile(join(other, 'notes.txt'), 'mine');
  expect(await command(root, 'learn', other)).toMatchObject(refusal("files that `learn` didn't make"));
  expect(await command(root, 'learn', 'inside')).toMatchObject(refusal('is inside this repository'));
  expect(readdirSync(other)).toEqual(['notes.txt']);
  const assignment = join(other, 'assignment');
  await writeAssignment(assignment, [3]);
  expect(await command(root, 'learn', assignment)).toMatchObject(refusal('the repository of a course'));
  expect(await git(assignment, 'status', '--porcelain')).toBe('');
});
