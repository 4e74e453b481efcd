import type { Job, Outcome, SupervisorOptions } from 'harness/runtime';
import { describe, expect, it } from 'vitest';
import { type Judge, publicFirst, untilLimitIsKnown } from '../../src/judging/public-first.ts';
import { checksOf, PUBLIC_SEED, SECRET_SEED } from './scored-lab.ts';

const checks = checksOf([{ points: 1 }, { points: 1, isBasic: true }, { points: 1, hidden: true }]);
const job: Job = {
  ...{ submission: '', exports: {}, checks: [], limitMs: 1, locked: true, mode: 'simulated' },
  ids: ['c2', 'c0', 'c1'],
  seeds: [PUBLIC_SEED, SECRET_SEED],
};
const options: SupervisorOptions = { program: '', heapMiB: 1, guardMs: 1 };

/** A judge that skips all checks after one has ended its process. Such a failure has no seed. */
const crashing =
  (crashes: (id: string, seed: number) => boolean): Judge =>
  async ({ ids, seeds, seedsOf }, { onProgress }) => {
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
    for (const outcome of outcomes) onProgress?.({ type: 'end', outcome });
    return { outcomes, declared: job.ids, starts: 1 };
  };

describe('official grading', () => {
  it.each([PUBLIC_SEED, SECRET_SEED])('knows that seed %i ended a process', async (bad) => {
    const judge = crashing((id, seed) => id === 'c1' && seed === bad);
    const { outcomes } = await publicFirst(judge, checks, PUBLIC_SEED)(job, options);
    expect(outcomes).toMatchObject([
      { id: 'c0', verdict: 'pass', runs: 2 },
      { id: 'c1', failure: { seed: bad } },
      { id: 'c2', verdict: 'pass' },
    ]);
  });

  it('reports a pass only after all seeds', async () => {
    const verdicts: string[] = [];
    await publicFirst(
      crashing(() => false),
      checks,
      PUBLIC_SEED,
    )(
      { ...job, ids: ['c0'] },
      {
        ...options,
        onProgress: (progress) => progress.type === 'end' && verdicts.push(progress.outcome.verdict),
      },
    );
    expect(verdicts).toEqual(['inconclusive', 'pass']);
  });
});

it('--check runs skipped checks until one limits the score', async () => {
  const { outcomes } = await untilLimitIsKnown(
    crashing(() => true),
    checks.slice(0, 2),
  )(job, options);
  expect(outcomes.map(({ id, verdict }) => `${id} ${verdict}`)).toEqual([
    'c2 fail',
    'c0 inconclusive',
    'c1 fail',
  ]);
});
