import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readReference } from '../../../src/authoring/lab/mutants.ts';
import { readLab } from '../../../src/course/catalogue.ts';
import { compiling, plantBugs, scopeOf } from '../../../src/feedback/questions/planted-bugs.ts';
import { runCommand } from '../../run-command.ts';
import { scratchFolder } from '../../scratch-folder.ts';
import { ROOT } from './term.ts';

const lab = readLab(3);
const reference = readReference(lab);
const wanted = { ...scopeOf(lab, () => true), seed: 1, avoid: [], changes: 3, removals: 1, predictions: 2 };
const edited = (find, replace) =>
  reference.map((file) => ({ ...file, text: file.text.replace(find, replace) }));

it("tells what the change does, and not the student's own slip", async () => {
  const files = edited('this.delay += this.delta', 'this.delay += 2 * this.delta');
  expect(files).not.toEqual(reference);
  const { bugs } = await plantBugs(lab, files, wanted);
  expect(bugs.length).toBeGreaterThan(2);
  const requirements = bugs.flatMap(({ harm }) => harm.requirement ?? []);
  expect(requirements).not.toEqual([]);
  expect(requirements).not.toContain('3.7');
});

it('plants no type error, also beside a change with a syntax error', async () => {
  const files = [{ path: 'a.ts', text: 'export const a: number = 1;' }];
  const bugs = ['(', "'1'", '2'].map((after) => ({ change: { path: 'a.ts', line: 1, before: '1', after } }));
  expect(await compiling(bugs, files, ['a.ts'])).toEqual([bugs[2]]);
});

it.each(["const b: number = '';", 'const b = { c: 1, c: 2 };'])(
  'plants bugs in code with the type error %s',
  async (error) => {
    const files = [{ path: 'a.ts', text: `export const a: number = 1;\n${error}` }];
    const bugs = ['(', "'1'", '2'].map((after) => ({
      change: { path: 'a.ts', line: 1, before: '1', after },
    }));
    expect(await compiling(bugs, files, ['a.ts'])).toEqual([bugs[2]]);
  },
);

it('asks a new question in each quiz', async () => {
  const home = scratchFolder();
  const impl = join(ROOT, 'solutions-private', lab.manifest.folder, 'solution');
  const quiz = async () => (await runCommand(home, 'lab3', '--quiz', '--impl', impl, '--seed', '1')).stdout;
  const first = await quiz();
  const answerTo = (screen) => readFileSync(join(home, /The answer is in (\S+)\./.exec(screen)[1]), 'utf8');
  const answer = answerTo(first);
  const [, line, path, after] = /^Line (\d+) of (\S+) is now `(.*)`/m.exec(answer);
  expect(
    readFileSync(join(home, '.lab/lab3-quiz', path), 'utf8')
      .split('\n')
      [line - 1].trim(),
  ).toContain(after);
  expect(first).not.toContain(path);
  writeFileSync(join(home, '.lab/lab3-quiz', path), 'repaired');
  const screens = [first, await quiz(), await quiz(), await quiz()];
  expect(readFileSync(join(home, '.lab/lab3-quiz', path), 'utf8')).toBe('repaired');
  expect(new Set(screens.map((screen) => screen.split('\n').slice(0, -1).join('\n'))).size).toBe(4);
  expect(answerTo(first)).toBe(answer);
  expect(answerTo(screens[1])).not.toBe(answer);
  // The others have a picture, which can be of any length.
  for (const screen of screens.slice(1, 3)) expect(screen.split('\n').length).toBeLessThanOrEqual(24);
  expect(screens[1]).toContain('send or emit');
});
