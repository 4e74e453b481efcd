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

  it('give at most one mark', () => {
    expect(linesOf(failure({ suspects: [repair(7), repair(20)] }))).toEqual([7]);
  });
});

describe('a slip', () => {
  it('is marked in the failure that confirmed it', () => {
    const suspects = [{ path: 'a.ts', line: 9, fn: 'A.g', reason: '' }];
    expect(marksOf(failure({ suspects }), [slip(3), slip(9, 'ran')])).toMatchObject([
      { line: 9, note: 'A slip.' },
    ]);
  });

  it('is marked in no other failure', () => {
    const hints = [slip(9, 'ran'), slip(9, 'unmatched'), slip(30)];
    for (const fields of [{}, { suspects: [] }, { kind: 'thrown', place } as const])
      expect(linesOf(failure(fields), hints)).toEqual([]);
  });
});

it('marks an endless loop, but not the last call', () => {
  expect(linesOf(failure({ kind: 'thrown', cause: 'loop', place }))).toEqual([30]);
  expect(linesOf(failure({ lastCall: place }))).toEqual([]);
});
