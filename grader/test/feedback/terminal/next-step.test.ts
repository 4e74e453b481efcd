import { EventEmitter } from 'node:events';
import { stripVTControlCharacters } from 'node:util';
import { Chalk } from 'chalk';
import fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { resultHead, resultText } from '../../../src/feedback/terminal/result-text.ts';
import { WatchScreen } from '../../../src/feedback/terminal/watch-screen.ts';
import { nextFailure } from '../../../src/judging/points/next-failure.ts';
import { broken, STUCK, scored, UNSAFE, UNWRITTEN } from '../../judging/scored-lab.ts';

const code = Array.from({ length: 99 }, (_, i) => `code(${i + 1});`).join('\n');
const print = (result, more = {}) =>
  resultText(result, {
    terminal: { width: 80, colour: new Chalk({ level: 0 }) },
    source: () => code,
    again: (id) => `--replay ${id}`,
    ...more,
  });
const suspect = (line) => ({ path: 'a.ts', line, fn: `f${line}`, reason: 'is odd', evidence: 'repair' });
/** With 70 other points, the unsafe run cuts the score. */
const staged = (suspects = [suspect(7)], points = 30) =>
  scored([
    { points },
    { points: 10, stage: 'second', failure: UNSAFE },
    { points: 10, failure: { ...stuck('long run'), seed: 3, run: { steps: 2, shrunkFrom: 90 } } },
    { points: 10, failure: { ...stuck('short run'), seed: 3, run: { steps: 9 }, suspects } },
  ]);
const stuck = (text) => ({ ...STUCK, guarantee: { ...STUCK.guarantee, text } });

describe('the sheet', () => {
  it('explains only the simplest failure of the first stage, and keeps the limit visible', () => {
    const text = print(staged());
    expect(text).toMatch(
      /1\. first.*2\. second.*c1, c2.*▸ +7 │ code\(7\).*Is odd.*Short run.*limited to 60 until c1 passes/s,
    );
    expect(text).not.toContain('Long run');
    expect(print(staged(), { verbose: true })).toContain('Long run');
  });

  it('explains the first declared of equally bad scripted failures, however long it is', () => {
    fc.assert(
      fc.property(fc.array(fc.nat(500), { minLength: 2 }), (lengths) => {
        const rows = lengths.map((steps) => ({ points: 1, failure: { ...STUCK, run: { steps } } }));
        expect(nextFailure(scored(rows)).name).toBe('c0');
      }),
      { seed: 1, numRuns: 20 },
    );
  });

  it('has a link, and nothing to type, in a terminal without a shell', () => {
    const text = print(staged(), { links: { failure: 'http://127.0.0.1/page' } });
    expect(text).toContain('See it: http://127.0.0.1/page\n');
    expect(text).not.toContain('--');
  });

  it('asks for a new terminal if there is no link', () => {
    const again = () => 'npm run lab3 -- --replay x';
    expect(print(staged(), { links: {}, again })).toContain(`In a new terminal: ${again()} --open`);
  });

  it("names the stage of the hints for the editor's preview", () => {
    const result = staged();
    const stages = result.stages.map((stage) => ({ ...stage, title: 'Leader detector Ω' }));
    const text = print({ ...result, lab: { ...result.lab, id: 'lab3' }, stages }, { links: {} });
    expect(text).toMatch(/Hints: \S+README\.md, under “Leader detector Ω”/);
  });

  it('explains the run that cuts the score before an earlier failure', () => {
    expect(print(staged([], 70))).toMatch(
      /2\. second.*fix this first.*different values.*until this is fixed\./s,
    );
  });

  it.each([
    ['breaks the same requirement', broken('3.1', { run: { steps: 1 } }), UNSAFE, 'c1'],
    ['breaks another requirement', broken('3.2', { run: { steps: 1 } }), UNSAFE, 'c2'],
    ['calls a role directly', broken('3.2', { counterexample: ['role.call()'] }), UNSAFE, 'c1'],
    ['calls a class that the stalled run uses', broken('3.2'), STUCK, 'c1'],
    ['throws elsewhere', broken('3.2', { kind: 'thrown', run: { steps: 1 } }), STUCK, 'c2'],
  ])('chooses between that run and an earlier check that %s', (_what, earlier, later, name) => {
    const failure = { ...later, requirement: '3.1', run: { steps: 9 } };
    const result = scored([
      { points: 80 },
      { points: 1, failure: earlier },
      { points: 1, stage: 'second', isBasic: true, failure },
    ]);
    expect(nextFailure(result)?.name).toBe(name);
  });

  it('explains the first failure if unwritten code comes before the run that cuts the score', () => {
    const result = scored([
      { points: 80 },
      { points: 1, failure: broken('3.2', { run: { steps: 1 } }) },
      { points: 1, failure: UNWRITTEN },
      { points: 1, stage: 'second', failure: UNSAFE },
    ]);
    expect(nextFailure(result)?.name).toBe('c1');
  });

  it('explains the failure of a later stage first, if the earlier run used its feature', () => {
    const using = { ...UNSAFE, run: { steps: 1, laterStage: 'second' } };
    const choice = (first, second) => {
      const result = scored([
        { points: 70 },
        { points: 1, failure: first },
        { points: 1, stage: 'second', failure: second },
      ]);
      return [nextFailure(result)?.name, result.limit?.check];
    };
    expect(choice(using, UNSAFE)).toEqual(['c2', 'c2']);
    expect(choice(UNSAFE, UNSAFE)).toEqual(['c1', 'c1']);
    expect(choice(using, undefined)).toEqual(['c1', 'c1']);
  });

  it('explains a failed basic scenario before too many messages', () => {
    const result = scored([
      { points: 1, failure: broken('3.2', { run: { steps: 1, isTooCostly: true } }) },
      { points: 1, stage: 'second', isBasic: true, failure: STUCK },
    ]);
    expect(nextFailure(result)?.name).toBe('c1');
    result.parts.push({ id: 'extra', isOptional: true });
    result.checks[1].part = 'extra';
    expect(nextFailure(result)?.name).toBe('c0');
  });

  it('explains first the check with sockets that another one builds on', () => {
    const result = scored([
      { points: 1, failure: broken('3.1') },
      { points: 1, failure: broken('3.2') },
    ]);
    for (const [i, ids] of [['3.1', '3.2'], ['3.2']].entries())
      Object.assign(result.checks[i].failure, { wire: [], requirements: ids.map((id) => ({ id })) });
    expect(nextFailure(result)?.name).toBe('c1');
  });

  it('waits with later stages until the code of an earlier one is written', () => {
    const result = scored([
      { points: 1, failure: UNWRITTEN },
      { points: 1, stage: 'second', failure: STUCK },
    ]);
    expect(nextFailure(result)).toBeUndefined();
    expect(nextFailure({ ...result, stages: undefined })?.name).toBe('c1');
  });

  it('keeps its head, and has the code, the sentence, the rule, one command and the score in its last 12 rows', () => {
    const text = fc.string({ unit: fc.constantFrom('word ', '\n'), maxLength: 200, size: 'max' });
    const lines = fc.uniqueArray(fc.integer({ min: 1, max: 99 }), { minLength: 1 });
    const terminal = { width: 100, colour: new Chalk({ level: 0 }) };
    fc.assert(
      fc.property(
        text,
        fc.array(text, { maxLength: 30 }),
        text,
        lines,
        (message, counterexample, output, marked) => {
          const failure = broken('3.1', { message, counterexample, suspects: marked.map(suspect) });
          const others = Array.from({ length: 30 }, () => ({ points: 1, stage: 'second', failure: STUCK }));
          const result = scored([{ points: 1, failure, output }, ...others]);
          const sheet = print(result, { terminal, passedBefore: ['c0'] });
          expect(print(result, { passedBefore: ['c0'] }).replace(/\s/g, '')).toBe(sheet.replace(/\s/g, ''));
          expect(sheet.match(/▸ +\d+ │/g)).toHaveLength(1);
          expect(sheet.startsWith(`${resultHead(result, { terminal })}\n`)).toBe(true);
          expect(sheet).toContain('c0 passed before your last edit');
          expect(sheet.split('\n').slice(-12).join('\n')).toMatch(
            new RegExp(`▸ +${marked[0]} │.*\n\n✗ c0 .*Text of 3.1.*--replay c0\n\n0 of 31 points`, 's'),
          );
        },
      ),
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

  it("doesn't call an optional part unsafe while its basic scenario fails", () => {
    const extra = { part: 'extra', stage: 'second', points: 1 };
    const sheet = (failure) =>
      print(scored([{ points: 1 }, { ...extra, isBasic: true, failure }, { ...extra, failure: UNSAFE }]));
    expect(sheet(STUCK)).toMatch(/· 2\. second .* not working yet/);
    expect(sheet(undefined)).toMatch(/✗ 2\. second .* no points until c2 passes/);
  });

  it("lists an optional part that wasn't begun as something to do", () => {
    const extra = { part: 'extra', stage: 'second', points: 1 };
    const resultWith = (failure) =>
      scored([{ points: 1 }, { ...extra, isBasic: true, failure: UNWRITTEN }, { ...extra, failure }]);
    const result = resultWith(UNSAFE);
    expect(print(result)).toMatch(/· 2\. second .* to do\n.*To do/s);
    expect(print(result)).not.toContain('c2');
    expect(nextFailure({ ...result, only: 'stage2' })?.name).toBe('c2');
    expect(nextFailure(resultWith({ ...UNSAFE, isWithoutPart: true }))?.name).toBe('c2');
  });

  it('quotes no requirement unless it is known which one is broken', () => {
    const failure = { ...STUCK, run: { steps: 9 } };
    expect(print(scored([{ points: 1, requires: ['3.1'], hint: 'Count.', failure }]))).not.toMatch(
      /3\.1|Count/,
    );
  });

  it('shows the whole excerpt below many calls, and no mark for it', () => {
    const lines = Array.from({ length: 8 }, (_, rank) => ({
      ...{ path: 'a.ts', line: rank + 1, rank },
      ...{ code: `code(${rank + 1});`, values: ['x = 1'] },
    }));
    const suspects = [{ path: 'a.ts', line: 1, fn: 'f', reason: 'led to the failure' }];
    const counterexample = Array.from({ length: 60 }, (_, i) => `call(${i})`);
    const failure = broken('3.1', { counterexample, suspects, chain: [{ text: 'It ran this:', lines }] });
    const sheet = print(scored([{ points: 1, failure }]));
    expect(sheet.match(/ \d │ code\(\d\); +x = 1/g)).toHaveLength(8);
    expect(sheet).not.toContain('▸');
  });

  it('marks nothing without evidence', () => expect(print(staged([]))).not.toContain('▸'));

  it("doesn't guess with the hint of the check", () => {
    expect(print(scored([{ points: 1, hint: 'Count.', failure: broken('3.1') }]))).not.toContain('Count.');
  });

  it("doesn't explain an exception with the hint and requirement of its check", () => {
    const text = (kind) =>
      print(scored([{ points: 1, hint: 'Count.', requires: ['3.1'], failure: broken(undefined, { kind }) }]));
    expect(text('expectation')).toMatch(/Text of 3\.1/);
    expect(text('thrown')).not.toMatch(/Text of 3\.1|Count\./);
  });
});

it('fits the screen of --watch to the terminal after each resize', () => {
  vi.stubEnv('TERM', 'xterm');
  let text = '';
  const write = (written) => {
    text = stripVTControlCharacters(written);
  };
  const stream = Object.assign(new EventEmitter(), { isTTY: true, columns: 100, rows: 60, write });
  const result = staged();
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
    if (rows >= 16) expect(text).toMatch(/code\(7\).*✗ c3.*--replay c3.*limited to 60.*\nWaiting/s);
  }
});
