import { Chalk } from 'chalk';
import fc from 'fast-check';
import stringWidth from 'string-width';
import { expect, it } from 'vitest';
import { excerptText } from '../../../src/feedback/terminal/excerpt-text.ts';

const lineOf = (line, rank, code, ...values) => ({ path: 'node.ts', line, rank, code, values });
const rowsOf = (chain, width, marks = []) =>
  excerptText(
    { chain, marks },
    { terminal: { width, colour: new Chalk({ level: 0 }) }, pathOf: (path) => `lab/${path}` },
  ).flatMap((one) => one.split('\n'));

const CHAIN = [
  {
    text: 'in onVote',
    lines: [
      lineOf(9, 0, 'if (term > this.term)', 'this.term = 2'),
      lineOf(10, 1, '  this.vote(from);', 'not reached'),
    ],
  },
  { text: 'in onTimer', lines: [lineOf(140, 2, 'this.term++;')] },
];

it('sets the values beside their code, and the main place last', () => {
  expect(rowsOf(CHAIN, 60)).toEqual([
    '  lab/node.ts:140, in onTimer',
    '  140 │ this.term++;',
    '  lab/node.ts:9, in onVote',
    '   9 │ if (term > this.term)   this.term = 2',
    '  10 │   this.vote(from);      not reached',
  ]);
});

it('sets them below it in a narrow terminal', () => {
  expect(rowsOf(CHAIN, 40).slice(3, 5)).toEqual([
    '   9 │ if (term > this.term)',
    'this.term = 2'.padStart(40),
  ]);
});

it('shows three places of a longer chain that an earlier version stored', () => {
  const [third, fourth] = [1, 2].map((line) => ({ text: 'It ran:', lines: [lineOf(line, 3, 'run();')] }));
  expect(rowsOf([...CHAIN, third], 60)).toContain('  1 │ run();');
  expect(rowsOf([...CHAIN, third, fourth], 60)).toEqual(rowsOf([...CHAIN, third], 60));
});

it('shows only the place of a mark', () => {
  expect(rowsOf(CHAIN, 60, [{ path: 'node.ts', line: 140, fn: 'onTimer', note: 'Odd.' }])).toEqual([
    '  lab/node.ts:140, in onTimer',
    '▸ 140 │ this.term++;',
    '  Odd.',
  ]);
});

it('cuts off nothing, and stays within the terminal', () => {
  const text = (maxLength) =>
    fc.string({ unit: fc.constantFrom(...'abc.(= 漢'), minLength: 1, maxLength, size: 'max' });
  fc.assert(
    fc.property(text(200), text(24), fc.integer({ min: 42, max: 120 }), (code, value, width) => {
      const rows = rowsOf([{ text: 'in f', lines: [lineOf(7, 0, code, `x = ${value}`)] }], width);
      const joined = (one) => one.replace(/\s/g, '');
      expect(joined(rows.join(''))).toBe(joined(`lab/node.ts:7, in f 7 │ ${code} x = ${value}`));
      for (const row of rows) expect(stringWidth(row)).toBeLessThanOrEqual(width);
    }),
  );
});
