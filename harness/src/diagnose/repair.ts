/**
 * The search for a repair, in a course with `suggestEdits`.
 *
 * `sites.ts` lists the places in the code, and `observe.ts` notes which of them run. `catalog.ts` proposes changes there,
 * made of the names in `vocabulary.ts`. `trials.ts` repeats the runs with each change.
 */
import type { Body } from '../checks/lab-test.ts';
import { likelyChangesAt } from './catalog.ts';
import { withSwitches } from './change.ts';
import { type Observed, Observer } from './observe.ts';
import type { Diagnosis, DiagnosisRequest } from './records.ts';
import type { Site, Sites } from './sites.ts';
import { type Load, Trials } from './trials.ts';
import { Vocabulary } from './vocabulary.ts';

/** In steps. */
const PASSING = { runs: 1, cost: 300, total: 4000 };
const FAILING = { runs: 3, cost: 1000, total: 1500 };
const MAX_COST_OF_SEARCH = 20_000;
const MAX_CHANGES = 300;
/** A repaired run is longer than the failing one. It has got past the failure if it is this much longer. */
const EXTRA_COST = 300;
/** For running it to its end. A change may only make it endless. */
const MAX_COST_OF_END = 20_000;

/** A small change to a suspected line with which none of the runs fails. The first lines and the first check matter most. */
export async function findRepair(
  suspected: readonly Site[],
  { target, failed, passed }: DiagnosisRequest,
  sites: Sites,
  bodies: ReadonlyMap<string, Body<unknown>>,
  seed: number,
  load: Load,
): Promise<Diagnosis['repair']> {
  const observer = new Observer(sites, new Trials(), load, bodies);
  const { values, runs: own } = await observer.survey([target, ...failed], seed, FAILING);
  const failing = own.filter(({ verdict }) => verdict === 'fail').sort((a, b) => a.cost - b.cost);
  if (!failing.some(({ check }) => check === target.id)) return undefined;
  const runs = [...failing, ...own.filter(({ verdict }) => verdict === 'pass')];
  const [words, trials] = [new Vocabulary(sites, values), new Trials()];
  const lines = [...new Set(suspected.map(({ path, line }) => `${path}:${line}`))];
  const changes = sites.all
    .flatMap((site) => {
      const rank = lines.indexOf(`${site.path}:${site.line}`);
      if (rank < 0) return [];
      return likelyChangesAt(site, words).map((change) => ({ ...change, odds: change.odds / (rank + 10) }));
    })
    .sort((a, b) => b.odds - a.odds)
    .slice(0, MAX_CHANGES);
  const counter = { ...trials.counter, change: -1 };
  const subject = load(withSwitches(sites, changes), counter)();
  const firstBroken = async (some: readonly Observed[]): Promise<number> => {
    for (const [i, { body, cost, verdict }] of some.entries()) {
      const trial = await trials.run(subject, body, verdict === 'cut' ? cost - 1 : 2 * cost + EXTRA_COST);
      if (trial.verdict === 'fail' || (trial.verdict === 'cut' && verdict === 'pass')) return i;
    }
    return -1;
  };
  let passing: readonly Observed[] | undefined;
  // Few changes get this far, so the other checks often need not run.
  const passesOthers = async (): Promise<boolean> => {
    const checks = passed.map((id) => ({ id }));
    passing ??= (await observer.survey(checks, seed, PASSING)).runs.filter((one) => one.verdict !== 'fail');
    const broken = passing[await firstBroken(passing)];
    if (broken !== undefined) runs.splice(1, 0, broken);
    return broken === undefined;
  };
  for (const [i, { site, how }] of changes.entries()) {
    if (trials.spent > MAX_COST_OF_SEARCH) break;
    counter.change = i;
    const broken = await firstBroken(runs);
    if (
      broken < 0 &&
      runs[0] &&
      (await passesOthers()) &&
      (await trials.run(subject, runs[0].body, MAX_COST_OF_END)).verdict === 'pass'
    )
      return { path: site.path, line: site.line, how };
    // Most wrong changes fail in the same few runs.
    if (broken > 1) runs.splice(1, 0, ...runs.splice(broken, 1));
  }
  return undefined;
}
