import { describe, expect, it } from 'vitest';
import type { Audited } from '../../../src/authoring/audit/audit.ts';
import { auditFaults as faultsOf } from '../../../src/authoring/audit/faults.ts';
import { reachFaults } from '../../../src/authoring/audit/reach.ts';
import { readLab } from '../../../src/course/catalogue.ts';

const auditFaults = (audited: readonly Audited[]) => faultsOf(audited, 60);

describe('an audit reports', () => {
  const one = (over: Partial<Audited>): Audited => ({
    name: 'x',
    kind: 'mutant',
    files: [],
    outcomes: new Map(),
    points: 100,
    pointsBeforeLimit: 100,
    isPartial: false,
    refused: [],
    ...over,
  });

  it('a mutant that passes all checks', () => {
    expect(auditFaults([one({})])).toEqual(['the mutant x passes all checks']);
  });

  it('a variant that loses points, with the check', () => {
    const outcome = { id: 'c', verdict: 'fail', runs: 1, ms: 1, output: '' } as const;
    expect(auditFaults([one({ kind: 'variant', points: 97, outcomes: new Map([['c', outcome]]) })])).toEqual([
      'the variant x loses 3 points: c',
    ]);
  });

  it('a variant with a structure error', () => {
    expect(auditFaults([one({ kind: 'variant', refused: ['a.ts:3 NOTHING is shared'] })])).toEqual([
      'the variant x is not allowed: a.ts:3 NOTHING is shared',
    ]);
  });

  it('starter code with more than 5 points', () => {
    expect(auditFaults([one({ kind: 'skeleton', points: 6 })])).toEqual(['the x gets 6 points, more than 5']);
    expect(auditFaults([one({ kind: 'skeleton', points: 5 })])).toEqual([]);
  });

  it('a trivial submission that passes', () => {
    expect(auditFaults([one({ kind: 'trivial', points: 61 })])).toHaveLength(1);
    expect(auditFaults([one({ kind: 'trivial', points: 60 })])).toEqual([]);
  });

  it('a long counterexample, and a check that fails by itself', () => {
    const lab = readLab(3);
    const [check] = lab.expected;
    if (check === undefined) throw new Error('no checks');
    const outcome = { id: check.id, verdict: 'fail', runs: 1, ms: 1, output: '' } as const;
    const faultsWith = (lineCount: number, more = {}) => {
      const failure = { counterexample: Array(lineCount).fill('call()'), ...more };
      return auditFaults([one({ caught: { check, outcome: { ...outcome, failure } } })]);
    };
    expect(faultsWith(25)).toEqual([]);
    expect(faultsWith(26)).toEqual([
      `the mutant x: the counterexample of ${check.id} has 26 lines, more than 25`,
    ]);
    expect(faultsWith(26, { run: { trace: { steps: [] } } })).toEqual([]);
    expect(faultsWith(1, { kind: 'check', message: 'TypeError' })).toEqual([
      `the mutant x: the check ${check.id} itself fails: TypeError`,
    ]);
  });

  it('a correct solution with which few reigns decide something', () => {
    const faultsWith = (decisive: number) => {
      const outcomes = new Map([['c', { verdict: 'pass', reigns: { played: 100, decisive } }]]);
      return reachFaults([one({ kind: 'variant', outcomes })]);
    };
    expect(faultsWith(9)).toEqual([expect.stringContaining('only 9 % of the reigns of c')]);
    expect(faultsWith(10)).toEqual([]);
  });
});
