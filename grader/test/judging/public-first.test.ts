import type { Outcome } from 'harness/runtime';
import { describe, expect, it } from 'vitest';
import { publicFirst } from '../../src/judging/judge/public-first.ts';
import { neededForLimit } from '../../src/judging/judge/scored-runs.ts';
import { checksOf, PUBLIC_SEED, SECRET_SEED } from './scored-lab.ts';

const checks = checksOf([{ points: 1 }, { points: 1, isBasic: true }, { points: 1, hidden: true }]);
const SEEDS = [PUBLIC_SEED, SECRET_SEED];

/** A judge that skips all checks after one has ended its process. Such a failure has no seed. */
const crashing =
  (crashes: (id: string, seed: number) => boolean) =>
  async ({ ids, seeds, seedsOf }) => {
    const first = ids.findIndex((id) => (seedsOf?.[id] ?? seeds).some((seed) => crashes(id, seed)));
    const outcomes = ids.map((id, i): Outcome => {
      const base = { id, runs: 1, ms: 0, output: '' };
      if (first < 0 || i < first) return { ...base, verdict: 'pass' };
      if (i > first) return { ...base, verdict: 'inconclusive', cause: 'not-run' };
      return {
        ...base,
        verdict: 'fail',
        failure: { kind: 'thrown', cause: 'memory', message: '', frames: [], counterexample: [] },
      };
    });
    return { outcomes, declared: ids, starts: 1 };
  };

describe('official grading', () => {
  it.each([PUBLIC_SEED, SECRET_SEED])('knows that seed %i ended a process', async (bad) => {
    const judge = crashing((id, seed) => id === 'c1' && seed === bad);
    const { outcomes } = await publicFirst([checks[2], checks[0], checks[1]], SEEDS, judge);
    expect(outcomes).toMatchObject([
      { id: 'c0', verdict: 'pass', runs: 2 },
      { id: 'c1', failure: { seed: bad } },
      { id: 'c2', verdict: 'pass' },
    ]);
  });

  const STUCK = { verdict: 'fail', failure: { run: {}, guarantee: { kind: 'progress' } } };
  const UNSAFE = { verdict: 'fail', failure: { run: {}, guarantee: { kind: 'safety' } } };
  it.each([
    ['secret harm instead of a public stall', 0, UNSAFE, SECRET_SEED],
    ['a public stall instead of a secret one', 0, STUCK, PUBLIC_SEED],
    ['a public stall although secret runs pass', 0, { verdict: 'pass' }, PUBLIC_SEED],
    ['the public stall of a basic scenario, which limits the score', 1, UNSAFE, PUBLIC_SEED],
  ])('reports %s', async (_, index, secret, seed) => {
    const { outcomes } = await publicFirst([checks[index]], SEEDS, async ({ ids, isPublic }) => ({
      outcomes: ids.map((id) => ({ id, runs: 1, ms: 0, ...(isPublic ? STUCK : secret) })),
      declared: ids,
      starts: 1,
    }));
    expect(outcomes).toMatchObject([{ verdict: 'fail', failure: { seed } }]);
  });

  it('reports a pass only after all seeds', async () => {
    const verdicts: string[] = [];
    await publicFirst(checks.slice(0, 1), SEEDS, async (phase) => {
      const report = await crashing(() => false)(phase);
      verdicts.push(phase.amend(report.outcomes[0]).verdict);
      return report;
    });
    expect(verdicts).toEqual(['inconclusive', 'pass']);
  });
});

it('--check needs the public checks, basic ones first, until one limits the score', () => {
  const needed = (id) => neededForLimit({ manifest: { parts: [] } }, checks, [{ id, verdict: 'fail' }]);
  expect([needed('c2'), needed('c0'), needed('c1')]).toEqual([['c1', 'c0'], ['c1', 'c0'], []]);
});
