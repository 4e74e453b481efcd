import { describe, expect, it } from 'vitest';
import { marksOf } from '../../src/judging/result/marks.ts';
import type { CheckFailure } from '../../src/judging/result/schema.ts';

const failure = (fields: Partial<CheckFailure>): CheckFailure => ({
  ...{ kind: 'property', message: '', counterexample: [], run: { steps: 5 } },
  ...fields,
});
const repair = (line: number) =>
  ({ path: 'a.ts', line, fn: 'A.f', reason: 'the run passes', evidence: 'repair' }) as const;
const slip = (line: number, evidence?: 'ran' | 'unmatched') => ({
  ...{ path: 'a.ts', line, fn: 'A.g', message: 'A slip.' },
  ...(evidence && { evidence }),
});
const place = { path: 'a.ts', line: 30, column: 1, fn: 'A.g' };
const linesOf = (...args: Parameters<typeof marksOf>) => marksOf(...args).map(({ line }) => line);

describe('suspects', () => {
  it('are marked with their evidence as a sentence', () => {
    expect(marksOf(failure({ suspects: [repair(7)] }))).toEqual([
      { path: 'a.ts', line: 7, fn: 'A.f', note: 'The run passes.' },
    ]);
  });

  it('of earlier versions have no evidence, and are not marked', () => {
    const suspects = [{ path: 'a.ts', line: 7, fn: 'A.f', reason: 'takes part in the wrong step' }];
    expect(marksOf(failure({ suspects }))).toEqual([]);
  });

  it('with weaker evidence than the first are left out', () => {
    expect(linesOf(failure({ suspects: [repair(7), { ...repair(20), evidence: 'missing' }] }))).toEqual([7]);
  });

  it('give at most two marks, an edited line first', () => {
    const suspects = [repair(7), repair(20), { ...repair(40), isChanged: true as const }];
    expect(marksOf(failure({ suspects }))).toMatchObject([{ line: 40, isChanged: true }, { line: 7 }]);
  });
});

describe('a slip', () => {
  it('counts only if its line ran in the failing run', () => {
    expect(linesOf(failure({ suspects: [] }), [slip(3), slip(9, 'ran')])).toEqual([9]);
  });

  it('that ran in one failure says nothing about another', () => {
    expect(linesOf(failure({}), [slip(9, 'ran')])).toEqual([]);
  });

  it('counts without running if it waits for a name that nothing writes', () => {
    expect(linesOf(failure({}), [slip(9, 'unmatched')])).toEqual([9]);
    expect(linesOf(failure({ kind: 'not-implemented' }), [slip(9, 'unmatched')])).toEqual([]);
  });

  it('counts without a search in the function that threw', () => {
    const other = { ...slip(3), fn: 'A.h' };
    expect(linesOf(failure({ kind: 'thrown', place }), [other, slip(28)])).toEqual([28]);
  });

  it('explains a repair at its line, and gives way to one elsewhere', () => {
    const hints = [slip(3, 'ran'), slip(20, 'ran')];
    expect(marksOf(failure({ suspects: [repair(20)] }), hints)).toMatchObject([
      { line: 20, note: 'A slip.' },
    ]);
    expect(linesOf(failure({ suspects: [repair(40)] }), hints)).toEqual([40]);
  });
});

it('marks an endless loop, but not the last call', () => {
  expect(linesOf(failure({ kind: 'thrown', cause: 'loop', place }))).toEqual([30]);
  expect(linesOf(failure({ lastCall: place }))).toEqual([]);
});
