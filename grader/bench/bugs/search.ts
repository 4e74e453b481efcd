/** The search of `bench bugs`: counts handler calls until each seeded bug breaks a safety guarantee. */
import { type Bundles, hasFinding } from 'harness/runtime';
import { bundled, judgeMany } from '../../src/authoring/audit/runs/judge-many.ts';
import { readReference } from '../../src/authoring/lab/mutants.ts';
import type { ExpectedCheck, Lab } from '../../src/course/catalogue.ts';
import { canLimit } from '../../src/judging/points/limit.ts';
import type { Effort } from './efforts.ts';
import { withPlainSchedules } from './plain-schedules.ts';

/** A search ends after this many rounds, because other failures can keep its rounds very short. */
const MAX_ROUNDS = 100;
const PROBE_RUNS = 10;

/** The public checks that use the adversary: those that run differently with random schedules in its place. */
export async function adversaryChecks(lab: Lab): Promise<readonly ExpectedCheck[]> {
  const checks = lab.expected.filter((check) => check.kind === 'property' && canLimit(lab, check));
  const entry = { checks, bundles: await bundled(lab, 'reference', readReference(lab)) };
  const probe = (one: Lab) => judgeMany(one, [entry], { maxRuns: PROBE_RUNS });
  const [[plain], [adversary]] = await Promise.all([probe(withPlainSchedules(lab)), probe(lab)]);
  return checks.filter(({ id }) => plain?.outcomes.get(id)?.steps !== adversary?.outcomes.get(id)?.steps);
}

interface SearchOptions {
  readonly seed: number;
  readonly budget: number;
}

/**
 * Counts the handler calls of all `checks` together until each bug breaks a safety guarantee. A round runs each check as
 * `--check` does, with a new seed. The count includes the runs with which the judge decides whether an optional part is to blame.
 */
export async function search(
  lab: Lab,
  checks: readonly ExpectedCheck[],
  bugs: readonly Bundles[],
  { seed, budget }: SearchOptions,
): Promise<readonly Effort[]> {
  const entries = bugs.map((bundles) => ({
    bundles,
    checks,
    stopAt: () => 'unsafe' as const,
    effort: { calls: 0, isFound: false },
  }));
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const open = entries.filter(({ effort }) => !effort.isFound && effort.calls < budget);
    const job = { seeds: [seed * MAX_ROUNDS + round], skipsExplaining: true };
    for (const { effort, outcomes } of await judgeMany(lab, open, job)) {
      for (const outcome of outcomes.values()) {
        if (outcome.failure?.kind === 'check') throw new Error(`${outcome.id}: ${outcome.failure.message}`);
        effort.isFound = hasFinding(outcome, 'unsafe');
        effort.calls += outcome.steps ?? 0;
        if (effort.isFound) break;
      }
    }
  }
  return entries.map(({ effort }) => (effort.calls > budget ? { calls: budget, isFound: false } : effort));
}
