import { EventEmitter } from 'node:events';
import { stripVTControlCharacters } from 'node:util';
import { Chalk } from 'chalk';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { resultText } from '../../src/feedback/terminal/result-text.ts';
import { WatchScreen } from '../../src/feedback/terminal/watch-screen.ts';
import { nextFailure } from '../../src/judging/points/next-failure.ts';
import { broken, STUCK, scored, UNSAFE, UNWRITTEN } from '../judging/scored-lab.ts';

const code = Array.from({ length: 99 }, (_, i) => `code(${i + 1});`).join('\n');
const print = (result, more = {}) =>
  resultText(result, {
    terminal: { width: 80, colour: new Chalk({ level: 0 }) },
    source: (path) => (path === 'a.ts' ? `${code}\nimport { b } from './b.ts';` : code),
    again: (id) => `--replay ${id}`,
    ...more,
  });
const suspect = (line, more = {}) => ({ path: 'a.ts', line, fn: `f${line}`, reason: 'is odd', ...more });
const staged = (suspects = [suspect(7)]) =>
  scored([
    { points: 70 },
    { points: 10, stage: 'second', failure: UNSAFE },
    { points: 10, failure: { ...STUCK, message: 'long run', run: { steps: 2, shrunkFrom: 90 } } },
    { points: 10, failure: { ...STUCK, message: 'short run', run: { steps: 9 }, suspects } },
  ]);

describe('the sheet', () => {
  it('explains only the simplest failure of the first stage, and keeps the limit visible', () => {
    const text = print(staged());
    expect(text).toMatch(
      /1\. first.*2\. second.*short run.*▸ +7 │ code\(7\).*is odd.*✗ c1.*✗ c2.*limited to 60.*--replay c1/s,
    );
    expect(text).not.toContain('long run');
    expect(print(staged(), { verbose: true })).toContain('long run');
  });

  it('waits with later stages until the code of an earlier one is written', () => {
    const result = scored([
      { points: 1, failure: UNWRITTEN },
      { points: 1, stage: 'second', failure: STUCK },
    ]);
    expect(nextFailure(result)).toBeUndefined();
    expect(nextFailure({ ...result, stages: undefined })?.name).toBe('c1');
  });

  it('shows at most 20 lines of code, all in the first 40 lines', () => {
    const spans = fc.array(fc.tuple(fc.integer({ min: 1, max: 99 }), fc.nat(40)), { minLength: 1 });
    fc.assert(
      fc.property(spans, (all) => {
        const lines = print(
          staged(all.map(([line, length]) => suspect(line, { endLine: line + length }))),
        ).split('\n');
        expect(lines.filter((line) => line.includes('│')).length).toBeLessThanOrEqual(20);
        expect(lines.slice(40).join()).not.toContain('│');
        expect(lines.join()).toContain(`code(${all[0][0]})`);
      }),
      { seed: 1, numRuns: 20 },
    );
  });

  it('limits the score with the unsafe run of the earliest stage', () => {
    const result = scored([
      { points: 80 },
      { points: 10, stage: 'second', failure: UNSAFE },
      { points: 10, failure: UNSAFE },
    ]);
    expect(result.limit?.check).toBe('c2');
  });

  it('names what a check needs if its run stalls without a wrong step', () => {
    const result = staged();
    nextFailure(result).failure.requirements = [
      { id: '3.1', text: 'a' },
      { id: '3.2', text: 'b' },
    ];
    expect(print(result)).toContain('This check needs 3.1, 3.2.');
  });

  it('says when the line is unknown', () => expect(print(staged([]))).toContain("don't know which line"));

  it('shows only slips in files that the failure uses, before the suspects', () => {
    const hints = ['c.ts', 'b.ts'].map((path) => ({ path, line: 3, message: `slip in ${path}` }));
    const text = print({
      ...scored([{ points: 1, failure: broken('3.1', { suspects: [suspect(7)] }) }]),
      hints,
    });
    expect(text).toMatch(/slip in b\.ts.*is odd/s);
    expect(text).not.toContain('c.ts');
  });

  it("doesn't explain an exception with the hint and requirement of its check", () => {
    const text = (kind) =>
      print(scored([{ points: 1, hint: 'Count.', requires: ['3.1'], failure: broken(undefined, { kind }) }]));
    expect(text('expectation')).toMatch(/Text of 3\.1.*Count\./s);
    expect(text('thrown')).not.toMatch(/Text of 3\.1|Count\./);
  });
});

it('fits the screen of --watch to the terminal after each resize', () => {
  let text = '';
  const write = (written) => {
    text = stripVTControlCharacters(written);
  };
  const stream = Object.assign(new EventEmitter(), { isTTY: true, columns: 100, rows: 60, write });
  const result = staged([suspect(7, { endLine: 40 })]);
  new WatchScreen(stream).show((terminal, maxHeight) => print(result, { terminal, maxHeight }), 'Waiting');
  for (const [columns, rows] of [
    [80, 24],
    [60, 16],
    [30, 8],
    [80, 2],
    [80, 1],
  ]) {
    Object.assign(stream, { columns, rows }).emit('resize');
    expect(text.split('\n').length).toBeLessThanOrEqual(rows);
    expect(text.split('\n').filter((line) => line.length > columns)).toEqual([]);
    if (rows >= 16) expect(text).toMatch(/code\(7\).*limited to 60.*--replay c1\nWaiting/s);
  }
});
