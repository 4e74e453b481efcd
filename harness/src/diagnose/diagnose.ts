/** Finds the code that causes a failure by experiment: which small change makes the failing run pass, and breaks no other? */
import type { Body } from '../checks/lab-test.ts';
import { SourceMap } from '../load/source-map.ts';
import type { Subject } from '../run/subject.ts';
import { type Change, withSwitches } from './change.ts';
import { expressionChanges } from './expression-changes.ts';
import { Observer } from './observe.ts';
import type { Diagnosis, DiagnosisRequest, Repair } from './records.ts';
import { isWorthSearching, RepairSearch } from './repair-search.ts';
import { type Site, Sites } from './sites.ts';
import { Slice } from './slice.ts';
import { statementChanges } from './statement-changes.ts';
import { clearedSites, isConstant, isIn, telltaleOf, weigh } from './suspicion.ts';
import { type Load, Trials } from './trials.ts';
import { Vocabulary } from './vocabulary.ts';

const MAX_SITES = 1200;
const MAX_CHANGES = 2000;

/** `code` is the bundle that was judged. Returns `undefined` if the failure can't be repeated in a short run. */
export async function diagnose(
  request: DiagnosisRequest,
  code: string,
  bodies: ReadonlyMap<string, Body<unknown>>,
  seed: number,
  load: Load,
): Promise<Diagnosis | undefined> {
  const sites = new Sites(code, new SourceMap(request.map), request.paths);
  const trials = new Trials();
  const observer = new Observer(sites, trials, load, bodies);
  const seen = await observer.observe(request, seed);
  if (seen === undefined) return undefined;
  const followed = await observer.follow(request.target, seen.target);
  const slice = followed && new Slice(followed);
  const cleared = clearedSites(sites, seen);
  const weights = weigh(sites, seen, request.focus, cleared, slice?.distances);
  const findRepairs = (): Promise<readonly Repair[]> => {
    const changes = likelyChanges(weights, new Vocabulary(sites, seen.values));
    const counter = { ...trials.counter, change: -1 };
    const newSubject = load(withSwitches(sites, changes), counter);
    const subject = newSubject();
    const apply = (change: Change): Subject => {
      counter.change = changes.indexOf(change);
      return isConstant(change.site) ? newSubject() : subject;
    };
    const newRuns = () => observer.newRuns(request, seed);
    return new RepairSearch(trials, seen, request.focus).find(changes, apply, newRuns);
  };
  const repairs = isWorthSearching(seen) ? await findRepairs() : [];
  const isCleared = (lines: DiagnosisRequest['focus'][number]): boolean =>
    [...cleared].some((site) => isIn(site, lines));
  const suspicionOf = (site: Site): number => weights.get(site) ?? 0.1;
  const telltale = telltaleOf(weights, seen);
  return {
    ...(telltale && !isCleared(telltale) && { telltale }),
    repairs: repairs
      .filter((repair) => repair.isConfirmed || !isCleared(repair))
      .map((repair) => ({ ...repair, values: slice?.valuesAt(repair) })),
    origins: slice?.origins(suspicionOf, repairs.slice(0, 2)) ?? [],
    effects: slice?.effects,
    tests: slice?.tests(suspicionOf),
    cleared: request.focus.filter(isCleared),
  };
}

function likelyChanges(weights: ReadonlyMap<Site, number>, words: Vocabulary): readonly Change[] {
  return [...weights]
    .sort(([, a], [, b]) => b - a)
    .slice(0, MAX_SITES)
    .flatMap(([site, weight]) => {
      const changes = site.isStatement ? [...statementChanges(site, words)] : expressionChanges(site, words);
      return changes.map((change) => ({ ...change, odds: change.odds * weight }));
    })
    .sort((a, b) => b.odds - a.odds)
    .slice(0, MAX_CHANGES);
}
