/**
 * Shows with few runs that a harmless bug keeps its points. A check that isn't run counts as failed, so the most expensive ones can be
 * skipped while there are points to spare. This assumes that the bug breaks no guarantee in them: the complete audit tests that.
 */
import type { ExpectedCheck, Lab } from '../../../course/catalogue.ts';
import { type Entry, judgeMany, type Outcomes } from './judge-many.ts';
import type { OutcomeStore } from './outcome-store.ts';
import { sizeOf } from './plan.ts';
import { scoreOf } from './score-of.ts';

/** What safe designs and harmless bugs deserve at least. */
export const MIN_SAFE_POINTS = 85;

type Judged = Entry & { readonly outcomes: Outcomes };

/** Runs more checks on each bug, until it has earned `MIN_SAFE_POINTS` or none is left. `reference` has the sizes of the checks. */
export async function earnMinPoints<J extends Judged>(
  lab: Lab,
  bugs: readonly J[],
  reference: Outcomes,
  workers?: number,
  store?: OutcomeStore,
): Promise<J[]> {
  const price = (check: ExpectedCheck): number => sizeOf(check, reference) / check.points;
  const cheapestFirst = lab.expected
    .filter(({ points, bonus, isBasic }) => isBasic || (points > 0 && !bonus))
    .sort((a, b) => price(a) - price(b));
  const all = bugs.map((bug) => ({
    bug,
    outcomes: new Map(bug.outcomes),
    untried: new Set(cheapestFirst.filter(({ id }) => !bug.outcomes.has(id))),
  }));
  for (;;) {
    const entries = all
      .map((one) => ({ one, bundles: one.bug.bundles, checks: nextChecks(lab, one.outcomes, one.untried) }))
      .filter(({ checks }) => checks.length > 0);
    if (entries.length === 0) return all.map(({ bug, outcomes }) => ({ ...bug, outcomes }));
    const job = { skipsExplaining: true, defersSearch: true };
    for (const { one, checks, outcomes } of await judgeMany(lab, entries, job, workers, store)) {
      for (const check of checks) one.untried.delete(check);
      for (const [id, outcome] of outcomes) one.outcomes.set(id, outcome);
    }
  }
}

/** The basic scenarios, because they can cost more than their points, and the first checks that have the missing points. */
function nextChecks(lab: Lab, outcomes: Outcomes, untried: Iterable<ExpectedCheck>): ExpectedCheck[] {
  const checks = [...untried].filter(({ isBasic }) => isBasic);
  const { pointsBeforeLimit: earned = 0 } = scoreOf(lab, outcomes.values(), MIN_SAFE_POINTS);
  let missing = checks.reduce((left, { points }) => left - points, MIN_SAFE_POINTS - earned);
  for (const check of untried) {
    if (missing <= 0 || check.isBasic) continue;
    checks.push(check);
    missing -= check.points;
  }
  return checks;
}
