import { expect, test } from 'vitest';
import { readHeldOutMistakes, readMistakes } from '../../../bench/lines/mistakes.ts';
import { baseOf, changedLines, countMarks, judgeReport } from '../../../bench/lines/reports.ts';
import { formatRatios } from '../../../bench/mistakes.ts';
import { mutated } from '../../../src/authoring/lab/mutants.ts';
import { readLab } from '../../../src/course/catalogue.ts';
import { reportFaults } from './report-faults.ts';

test.each([3, 4, 5, 6, 7])('the mistakes of Lab %i apply, at the lines that they name', (number) => {
  const lab = readLab(number);
  const mistakes = readMistakes(lab);
  expect(mistakes.filter(({ kind, reported }) => kind === 'slip' && reported === undefined)).not.toEqual([]);
  expect(new Set(mistakes.map(({ name }) => name)).size).toBe(mistakes.length);
  for (const mistake of [...mistakes, ...readHeldOutMistakes(lab, 'unseen.json')]) {
    const [before = [], after = []] = [baseOf(lab, mistake), mutated(baseOf(lab, mistake), mistake)].map(
      (files) => files.find(({ path }) => path === mistake.file)?.text.split('\n'),
    );
    expect(
      mistake.lines.some((line) => changedLines(before.join('\n'), after.join('\n')).includes(line)),
      mistake.name,
    ).toBe(true);
  }
});

test.each([
  ['the faulty line', '▸ 2 │ line(2);', true, [true]],
  ['marks 4 and 5 lines from the fault', '▸  6 │   line(6);\n▸  7 │   line(7);', false, [true, false]],
  ['a line of another file', '▸ 2 │ other();', false, [false]],
  ['a line with its values, 2 from the fault', '  a.ts:4 │ line(4);   x = 1', true, []],
  ['a line 3 from the fault', '  a.ts:5 │ line(5);', false, []],
  ['the fault as its ninth line', `${'  a.ts:9 │ line(9);\n'.repeat(8)}  a.ts:2 │ line(2);`, false, []],
])('judges a report with %s', (_, report, isShown, marks) => {
  const source = Array.from({ length: 9 }, (_, i) => `  line(${i + 1});`).join('\n');
  expect(judgeReport(report, source, [2])).toEqual({ isShown, marks });
});

test('counts shown faults and right marks', () => {
  expect(
    countMarks([
      { name: 'a', text: '', isShown: true, marks: [true, false] },
      { name: 'b', text: '', isShown: false, marks: [false, true] },
      { name: 'c', text: '', isShown: false, marks: [] },
    ]),
  ).toEqual({ reportCount: 3, shownCount: 1, markCount: 4, rightMarkCount: 2 });
});

test.each([
  [{}, []],
  [{ rightMarkCount: 8 }, ['only 8 of 10 marks are right']],
  [{ markCount: 0, rightMarkCount: 0 }, ['only 0 of 0 marks are right']],
])('reports at their floors, changed by %j, have the faults %j', (change, faults) => {
  const counts = { reportCount: 20, shownCount: 10, markCount: 10, rightMarkCount: 9 };
  expect(reportFaults({ ...counts, ...change })).toEqual(faults);
});

test.each([
  ['a replaced line', 'a\nB\nc\nd', [2]],
  ['an added line', 'a\nb\nx\nc\nd', [3]],
  ['swapped lines', 'a\nc\nb\nd', [2, 3]],
  ['a removed line', 'a\nc\nd', [1, 2]],
  ['an emptied line', 'a\n  \nc\nd', [1, 3]],
])('finds the changed lines of %s', (_what, after, lines) => {
  expect(changedLines('a\nb\nc\nd', after)).toEqual(lines);
});

test('lists the mistake with the slowest form first, and sums up each form', () => {
  const rows = Object.entries({ a: [1, 1.5], b: [2, 7], c: [3, 4] }).map(([name, ratios]) => ({
    name,
    ratios,
  }));
  expect(formatRatios(rows).split('\n').slice(3)).toEqual([
    '   2.00     7.00  b',
    '   3.00     4.00  c',
    '   1.00     1.50  a',
    '',
    '   2.00     4.00  median',
    '   3.00     7.00  worst',
  ]);
});
