/** Tests that the public checks don't limit an unsafe bug by luck. */
import { scaleDelays } from 'harness/runtime';
import type { Lab } from '../../../course/catalogue.ts';
import { canLimit } from '../../../judging/points/limit.ts';
import type { Implementation } from '../runs/implementations.ts';
import { bundled, type Entry } from '../runs/judge-many.ts';
import { judgeUntil, limited } from '../runs/judge-until.ts';
import { likeliestFirst } from '../runs/plan.ts';
import { keyOf, readRemembered } from '../runs/remembered.ts';

const DELAY_FACTORS = { halved: 0.5, doubled: 2 };

/** Yields a sentence whenever a bug is not limited with other delays, or with one of `seedCount` other seeds. */
export async function* luckyCatches(
  lab: Lab,
  bugs: readonly Implementation[],
  seedCount: number,
  workers?: number,
): AsyncGenerator<string> {
  const remembered = readRemembered(lab);
  let entries: (Entry & { readonly one: Implementation })[] = [];
  for (const one of bugs) {
    const all = likeliestFirst(lab, one, new Map(), remembered[keyOf(one)]);
    const checks = all.filter((check) => canLimit(lab, check));
    entries.push({ one, checks, stopAt: limited(lab), bundles: await bundled(lab, one.name, one.files) });
  }
  for (const [word, factor] of Object.entries(DELAY_FACTORS)) {
    const scaled = entries.map((entry) => {
      const [bundles, paths] = [new Map(entry.bundles), entry.one.files.map(({ path }) => path)];
      const bundle = bundles.get('simulated');
      if (bundle) bundles.set('simulated', { ...bundle, code: scaleDelays(bundle, paths, factor) });
      return { ...entry, bundles };
    });
    for (const { one, stop } of await judgeUntil(lab, scaled, {}, workers))
      if (stop === undefined) yield `the ${one.kind} ${one.name} is not limited with its delays ${word}`;
  }
  for (let seed = lab.manifest.seed + 1; seed <= lab.manifest.seed + seedCount; seed++) {
    const judged = await judgeUntil(lab, entries, { seeds: [seed] }, workers);
    for (const { one, stop } of judged)
      if (stop === undefined) yield `the ${one.kind} ${one.name} is not limited with the seed ${seed}`;
    // A scripted run or an exploration finds the same with every seed.
    entries = judged.filter(({ stop }) => stop === undefined || stop.failure?.seed !== undefined);
  }
}
