import { expect, it } from 'vitest';
import { exhibitSheets } from '../../src/term/exam/exhibits.tsx';
import type { Question } from '../../src/term/exam/question.ts';

const code = (lines: number): Question => ({
  kind: 'rule',
  question: '',
  good: [],
  snippet: { path: 'a.ts', line: 1, endLine: lines, fn: 'f', text: '\n'.repeat(lines - 1), isCut: false },
});
const run: Question = {
  kind: 'next-event',
  question: '',
  good: [],
  run: {
    scenario: 'oral-x',
    setting: '',
    until: undefined,
    trace: { schema: 'trace/1', nodes: [0], length: 0, steps: [] },
    change: {},
  },
};
const theory: Question = { kind: 'theory', question: '', good: [] };
const numbersOn = (questions: readonly Question[]) =>
  exhibitSheets(questions).map((sheet) => sheet.map(({ number }) => number));

it('code comes before runs, and both fit on two pages', () => {
  expect(numbersOn([theory])).toEqual([]);
  expect(numbersOn([code(5), run, run, code(5), theory])).toEqual([[1, 4, 2], [3]]);
  expect(numbersOn([code(26), code(26), run, run, code(11)])).toEqual([
    [1, 2],
    [5, 3, 4],
  ]);
});

it('a diagram that shares its page shows fewer steps', () => {
  const [[, shared] = [], [alone] = []] = exhibitSheets([code(5), run, run]);
  expect(shared?.maxSteps).toBeGreaterThan(10);
  expect(alone?.maxSteps).toBeGreaterThan(shared?.maxSteps ?? 0);
});
