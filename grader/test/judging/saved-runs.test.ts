import { describe, expect, it } from 'vitest';
import { asDrawn } from '../../src/judging/extra-runs.ts';
import type { SavedFailure } from '../../src/judging/result/saved-failures.ts';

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
