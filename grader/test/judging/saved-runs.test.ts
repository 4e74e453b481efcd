import { describe, expect, it } from 'vitest';
import { planSearch } from '../../src/judging/judge/extra-runs.ts';
import type { SavedFailure } from '../../src/judging/result/failure-record.ts';
import { asDrawn } from '../../src/judging/result/saved-runs.ts';

const saved = (failure: Partial<SavedFailure['failure']>): SavedFailure => ({
  schema: 'lab-failure/5',
  lab: 'lab4',
  check: 'pn-termination',
  fresh: false,
  failure: { kind: 'property', message: 'x', counterexample: [], ...failure },
});
const lost = [{ from: 0, to: 1, count: 3 }];

describe('a saved failure is repeated', () => {
  it('with the values that the check drew first, not the shrunk ones', () => {
    const replay = { values: [{ faults: 1 }], drawn: [{ faults: 7 }], lost, stopAtViolation: true };
    expect(asDrawn(saved({ replay })).failure.replay).toEqual({
      values: [{ faults: 7 }],
      lost: [],
      stopAtViolation: false,
    });
  });

  it('without a replay if the check has fixed values', () => {
    const replay = { values: [], lost, stopAtViolation: true };
    expect(asDrawn(saved({ replay })).failure.replay).toBeUndefined();
  });

  it('with its seed if the values were not saved', () => {
    expect(asDrawn(saved({ seed: 4 }))).toEqual(saved({ seed: 4 }));
  });
});

describe('the search for saved violations', () => {
  const ids = [...'abcdefghij'];
  const gone = (seed: number) => ids.map((check) => ({ ...saved({ seed }), check }));
  const scored = (steps: number) =>
    ids.map((id) => ({ id, verdict: 'pass' as const, runs: 1, ms: 0, output: '', steps }));

  it('uses at most 40% of the scored steps, and not the scored seed', () => {
    const seeds = Object.values(planSearch(gone(1), scored(30_000), 1)).flat();
    expect(seeds).toHaveLength(4);
    expect(seeds).not.toContain(1);
  });

  it('tries the seed that found a violation first', () => {
    expect(planSearch(gone(7), scored(30_000), 1)).toEqual({ a: [7], b: [7], c: [7], d: [7] });
  });

  it('searches with one seed even if that exceeds the budget', () => {
    expect(planSearch(gone(1).slice(0, 1), scored(900_000).slice(0, 1), 1).a).toHaveLength(1);
  });

  it('uses the saved seed and 12 others in a replay', () => {
    expect(new Set(planSearch(gone(1).slice(0, 1), [], 1).a).size).toBe(13);
  });
});
