import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runSteps } from '../../build/generate/run-steps.ts';
import { git } from '../../src/git.ts';
import { scratchFolder } from '../scratch-folder.ts';

const step = (word, more = {}) => ({
  word,
  title: word,
  args: ['-e', `fs.writeFileSync('${word}', '')`],
  outputs: [word],
  ...more,
});
const STEPS = [step('lab1', { review: 'Read it.' }), step('lab12'), step('terms')];

function generate(words, steps = STEPS, root = scratchFolder()) {
  git(root, ['init', '--quiet']);
  const lines = [];
  const exitCode = runSteps(root, steps, words, (line) => lines.push(line));
  return { exitCode, text: lines.join('\n'), written: readdirSync(root).filter((name) => name !== '.git') };
}

it.each([
  [[], ['lab1', 'lab12', 'terms']],
  [['lab1'], ['lab1']],
  [
    ['terms', 'lab1'],
    ['lab1', 'terms'],
  ],
])('runs the steps of the words %j, and names what they wrote', (words, written) => {
  expect(generate(words)).toEqual({
    exitCode: 0,
    written,
    text: expect.stringContaining('wrote lab1\n  Read it.'),
  });
});

it('runs nothing if a word is unknown', () => {
  expect(generate(['lab1', 'lab'])).toEqual({
    exitCode: 2,
    written: [],
    text: expect.stringMatching(/"lab".*lab1, lab12, terms/),
  });
});

it('stops at a failure, shows its output, and says how to continue', () => {
  const failing = step('b', { args: ['-e', 'console.log(6 * 7); process.exit(3)'] });
  expect(generate([], [step('a'), failing, step('c')])).toEqual({
    exitCode: 1,
    written: ['a'],
    text: expect.stringMatching(/42.*b: failed.* -- b c$/s),
  });
});

it('runs no step if a later one would overwrite an edit', () => {
  const root = scratchFolder();
  writeFileSync(join(root, 'lab12'), 'my work');
  expect(generate([], STEPS, root)).toEqual({
    exitCode: 2,
    written: ['lab12'],
    text: expect.stringMatching(/^Refusing.*lab12\n/s),
  });
});
