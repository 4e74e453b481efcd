import { Chalk } from 'chalk';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { annotations } from '../../../src/feedback/formats/annotations.ts';
import { editorProblems } from '../../../src/feedback/formats/editor-problems.ts';
import { gradescope } from '../../../src/feedback/formats/gradescope.ts';
import { junit } from '../../../src/feedback/formats/junit.ts';
import { markdown } from '../../../src/feedback/formats/markdown.ts';
import { resultText } from '../../../src/feedback/terminal/result-text.ts';
import { codeFrame } from '../../../src/judging/result/code-frame.ts';
import { STUCK, scored } from '../../judging/scored-lab.ts';

const terminal = { width: 89, colour: new Chalk({ level: 0 }) };
const SOURCE = 'const one = 1;\nconst two = 2;\nconst three = 3;';
const warningAt = (line, kind = 'types') => ({
  ...{ kind, path: 'a.ts', line, column: 7, frame: codeFrame(SOURCE, line, 7) },
  ...{ message: `Mistake ${line}.`, instead: `Advice ${line}.` },
});
const failing = (failure, warnings) => ({
  ...scored([
    { points: 1, failure: { ...STUCK, place: { path: 'a.ts', line: 3, column: 1, fn: 'f' }, ...failure } },
  ]),
  warnings,
});
const passing = { ...scored([{ points: 1 }]), warnings: [warningAt(2)] };
const lastRows = (result) => resultText(result, { terminal }).split('\n').slice(-13).join('\n');

it.each([
  ['the terminal', () => lastRows(passing), /! \S*a\.ts:2:7 {2}warning: type error/],
  ['the editor', () => editorProblems(passing, 'README.md').join(), /a\.ts:2:7: warning: /],
  ['annotations', () => annotations([passing], () => 'lab').join(), /^::warning file=lab\/a\.ts,line=2,/],
  ['the summary', () => markdown([passing]), /Warning: a\.ts:2:7/],
  ['JUnit', () => junit(passing), /<system-err>Warning: a\.ts:2:7/],
  ['Gradescope', () => gradescope(passing), /Warning: a\.ts:2:7/],
])('a warning keeps its line and its advice in %s', (_place, format, line) => {
  expect(format()).toMatch(line);
  expect(format()).toContain('Advice 2.');
  expect(format()).not.toContain('✗');
});

it('a small terminal shows a failure together with the nearest warning', () => {
  const result = failing({}, [warningAt(1), warningAt(3)]);
  expect(lastRows(result)).toMatch(
    /^✗ [\s\S]*^! \S*a\.ts:3:7.*\n {2}3 │ const three = 3;\n {2}Mistake 3\.\n {2}Advice 3\./m,
  );
  expect(resultText(result, { terminal })).toMatch(/! \S*a\.ts:1 {2}Mistake 1\./);
});

it('a typo comes before warnings that are nearer to the failure', () => {
  const result = failing({}, [...Array(7).fill(warningAt(3)), { ...warningAt(1), code: 2551 }]);
  expect(lastRows(result)).toContain('Advice 1.');
  expect(resultText(result, { terminal, verbose: true }).match(/Advice \d/)[0]).toBe('Advice 1');
});

it('a line that threw its own advice gets no second one', () => {
  expect(lastRows(failing({ kind: 'thrown' }, [warningAt(3, 'structure')]))).not.toContain('Advice 3.');
  expect(lastRows(failing({ kind: 'thrown' }, [warningAt(3, 'types')]))).toContain('Advice 3.');
});

const LONG_LINE = `const total = ${'first.second.more.'.repeat(2)}Wrong.and.more.fields.in.one.word + ${'third + '.repeat(2)}last;`;
const longWarning = {
  ...warningAt(1),
  frame: codeFrame(LONG_LINE, 1, LONG_LINE.indexOf('Wrong') + 1),
  message: `${'A type with many fields. '.repeat(9)}The end.`,
};
const textAt = (width) =>
  resultText({ ...passing, warnings: Array(4).fill(longWarning) }, { terminal: { ...terminal, width } });
const WIDTHS = fc.integer({ min: 40, max: 100 });

it('the width changes no word of a warning, and no character of its code', () => {
  const contentAt = (width) => textAt(width).replace(/[\s│^]/g, '');
  const whole = contentAt(100);
  expect(whole).toMatch(/last;.*Theend\./);
  fc.assert(
    fc.property(WIDTHS, (width) => {
      expect(contentAt(width)).toBe(whole);
    }),
    { seed: 1, numRuns: 30 },
  );
});

it('the pointer stays below its character when the line wraps', () => {
  fc.assert(
    fc.property(WIDTHS, (width) => {
      const rows = textAt(width).split('\n');
      const i = rows.findIndex((row) => row.endsWith('^'));
      expect(rows[i - 1][rows[i].indexOf('^')]).toBe('W');
    }),
    { seed: 1, numRuns: 30 },
  );
});
