import { mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { Chalk } from 'chalk';
import { expect, it } from 'vitest';
import { noteLearner } from '../../../src/authoring/learn/learners.ts';
import { nextSteps } from '../../../src/cli/student/next-steps.ts';
import { privateFolder, readLab } from '../../../src/course/catalogue.ts';
import { cloneWithSolution } from '../../../src/course/learners-clone.ts';
import { realPath } from '../../../src/files/real-path.ts';
import { broken, STUCK, scored, UNWRITTEN } from '../../judging/scored-lab.ts';
import { scratchFolder } from '../../scratch-folder.ts';

const terminal = { width: 80, colour: new Chalk({ level: 0 }) };
const PASSED = { points: 100, steps: 5 };

/** The options of each printed command. */
function optionsAfter(lab, flags, rows = [PASSED]) {
  const text = nextSteps(lab, flags, scored(rows), terminal);
  return Array.from(text.matchAll(/^ {2}npm run lab\d "?--"? (.*?)(?: {2}|$)/gm), ([, options]) => options);
}

it.each([
  [1, {}, ['--quiz', '--check --deep']],
  [2, {}, []],
  [4, {}, ['--quiz', '--cluster', '--check --deep']],
  [4, { deep: true, impl: 'a' }, ['--quiz --impl a', '--cluster --impl a']],
  [4, { own: '' }, ['--quiz', '--cluster', '--check --deep --own-lab3']],
  [4, { only: 'stage1' }, []],
  [4, { replay: 'pn-races' }, []],
  [4, { watch: true, only: 'pn-races' }, []],
  [4, { watch: true, only: 'Stage1', impl: 'a' }, ['--check --watch --only stage2 --impl a']],
  [4, { watch: true, only: 'stage6' }, ['--check']],
])('names what follows when Lab %i passes with %j', (number, flags, options) => {
  expect(optionsAfter(readLab(number), flags)).toEqual(options);
});

it.each([{}, { watch: true, only: 'stage1' }])(
  'names nothing with %j while there is code to fix',
  (flags) => {
    for (const row of [
      { points: 1, failure: UNWRITTEN },
      { points: 0, failure: STUCK },
    ])
      expect(optionsAfter(readLab(4), flags, [PASSED, row])).toEqual([]);
  },
);

it.each([
  ['a type error', { ...scored([PASSED]), warnings: [{ kind: 'types', path: 'a.ts', line: 1 }] }],
  ['a harmless wrong step', scored([{ ...PASSED, wrongSteps: [broken('3.1')] }])],
])('takes two lines below a warning about %s', (_, result) => {
  expect(nextSteps(readLab(4), { impl: 'a' }, result, terminal).split('\n')).toEqual([
    'Left to try: --quiz, --cluster, --check --deep. For example:',
    expect.stringMatching(/^ {2}npm run lab4 "?--"? --quiz --impl a$/),
  ]);
});

it('skips a stage without checks', () => {
  const lab = readLab(4);
  const expected = lab.expected.filter(({ stage }) => stage !== 'one-leader');
  expect(optionsAfter({ ...lab, expected }, { watch: true, only: 'stage1' })).toEqual([
    '--check --watch --only stage3',
  ]);
});

it('shows a student of a course neither hidden checks nor the reference', () => {
  expect(nextSteps(readLab(4), {}, scored([PASSED]), terminal)).not.toMatch(/hidden|reference|solution/);
});

it("finds a learner's clone only while it knows her folder and has the solution", () => {
  const lab = readLab(4);
  const [clone, folder, moved] = [scratchFolder(), join(scratchFolder(), 'a'), join(scratchFolder(), 'b')];
  for (const path of [folder, join(privateFolder(lab, clone), 'solution')])
    mkdirSync(path, { recursive: true });
  expect(cloneWithSolution(folder, lab)).toBeUndefined();
  noteLearner(clone, folder);
  expect(cloneWithSolution(folder, lab)).toBe(realPath(clone));
  renameSync(folder, moved);
  expect(cloneWithSolution(moved, lab)).toBeUndefined();
  noteLearner(clone, moved);
  rmSync(privateFolder(lab, clone), { recursive: true });
  expect(cloneWithSolution(moved, lab)).toBeUndefined();
});
