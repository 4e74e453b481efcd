/** Measures with how many seeds the random runs of a lab show a bug. */
import { hasFinding } from 'harness/runtime';
import type { Implementation } from '../../src/authoring/audit/runs/implementations.ts';
import { bundled, type Entry, judgeMany } from '../../src/authoring/audit/runs/judge-many.ts';
import { likeliestFirst } from '../../src/authoring/audit/runs/plan.ts';
import type { Lab } from '../../src/course/catalogue.ts';
import { canLimit } from '../../src/judging/points/limit.ts';

export interface HitRate {
  readonly name: string;
  /** For each seed that shows the harm, the check that shows it. */
  readonly hits: readonly string[];
}

/**
 * Tries seeds 1 to `seedCount` in place of the public one. Only public checks with random runs count: a scripted run or an exploration
 * finds the same with every seed.
 */
export async function hitRates(
  lab: Lab,
  bugs: readonly Implementation[],
  seedCount: number,
  workers?: number,
): Promise<readonly HitRate[]> {
  const entries: (Entry & { readonly name: string; readonly hits: string[] })[] = [];
  for (const one of bugs) {
    const checks = likeliestFirst(lab, one, new Map()).filter(
      (check) => check.kind === 'property' && canLimit(lab, check),
    );
    const bundles = await bundled(lab, one.name, one.files);
    entries.push({ name: one.name, hits: [], checks, bundles, stopAt: () => 'unsafe' });
  }
  for (let seed = 1; seed <= seedCount; seed++) {
    const judged = await judgeMany(lab, entries, { seeds: [seed], skipsExplaining: true }, workers);
    for (const { hits, outcomes } of judged) {
      const hit = [...outcomes.values()].find((outcome) => hasFinding(outcome, 'unsafe'));
      if (hit !== undefined) hits.push(hit.id);
    }
  }
  return entries.map(({ name, hits }) => ({ name, hits }));
}
