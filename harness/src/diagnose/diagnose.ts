/** Finds the code that causes a failure by experiment: which small change makes the failing run pass, and breaks no other? */
import type { Body } from '../checks/lab-test.ts';
import { SourceMap } from '../load/source-map.ts';
import { likelyChanges } from './candidates.ts';
import { type Change, withSwitches } from './change.ts';
import { formatMoment, formatValues } from './describe-use.ts';
import { Leads } from './leads.ts';
import { missingOrigin } from './missing-value.ts';
import { type Followed, type Observed, Observer } from './observe.ts';
import { frozenOrigin, removalOrigin } from './origins.ts';
import { lineOf, placesFor } from './placement.ts';
import type { Clue, Diagnosis, DiagnosisRequest } from './records.ts';
import { countAffordable, type Doubts, RepairSearch, type Switchboard } from './repair-search.ts';
import { Sites } from './sites.ts';
import { Slice } from './slice.ts';
import { checkpointOf, describeExit, findExit, isStall } from './stall.ts';
import { isSteering } from './steering.ts';
import { isConstant, ranIn, weigh } from './suspicion.ts';
import { type Load, Trials } from './trials.ts';
import { Vocabulary } from './vocabulary.ts';

/** If the origin of an exception is known, only a likely repair is worth looking for. */
const MAX_CHANGES_IF_EXPLAINED = 100;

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
  const target = await observer.repeat(request, seed);
  if (target === undefined) return undefined;
  const ran = linesOf(target, sites);
  const follow = () => observer.follow(request.target, target);
  // Here, only the errors of the language have this kind.
  const thrown = target.failure?.kind === 'check' ? await follow() : undefined;
  const frozen = thrown && frozenOrigin(thrown);
  if (frozen !== undefined) return { clues: [frozen], ran };
  const missing = thrown && missingOrigin(thrown, sites);
  const unrepaired = { clues: missing ? [missing] : [], ran };
  const isStalled = isStall(target);
  // Only a broken rule shows which shorter runs fail for the same reason.
  if (!isStalled && target.rule === undefined && countAffordable(target.cost) === 0) return unrepaired;
  const seen = await observer.compare(request, seed, target);
  const stalled = isStalled ? await observer.trace(seen.shortest) : undefined;
  const checkpoint = stalled && checkpointOf(seen.shortest, stalled);
  const count = countAffordable((checkpoint ?? seen.shortest).cost);
  if (count === 0 && !isStalled) return unrepaired;
  const followed = thrown ?? (await follow());
  const exit = followed && isStall(followed) ? findExit(followed, seen.passing) : undefined;
  const slice = followed && new Slice(followed, exit?.use);
  const findRepair = async (): Promise<Change | undefined> => {
    const weights = weigh(sites, seen, request, slice?.distances);
    const leads = new Leads(sites, followed, slice);
    const changes = likelyChanges(
      weights,
      new Vocabulary(sites, await observer.valuesIn(seen.shortest)),
      missing ? Math.min(count, MAX_CHANGES_IF_EXPLAINED) : count,
      leads,
    );
    const doubts: Doubts = {
      isSteering: (change) => isSteering(change, sites),
      leads,
      hasOtherEvidence: missing !== undefined,
    };
    const search = new RepairSearch(
      trials,
      seen,
      request,
      switchboard(sites, trials, load),
      doubts,
      checkpoint,
    );
    const change = await search.find(changes, () => observer.newRuns(request, seed));
    return change && search.firstWorking(placesFor(change, sites));
  };
  const repair = count > 0 ? await findRepair() : undefined;
  const clue = repair
    ? { ...repairClue(repair, slice, followed), line: lineOf(repair, sites) }
    : (missing ?? (followed && exit && removalOrigin(exit.guard, followed)));
  return {
    clues: clue ? [clue] : [],
    ran,
    ignored: followed && exit && describeExit(exit, followed),
  };
}

function switchboard(sites: Sites, trials: Trials, load: Load): Switchboard {
  return (changes) => {
    const counter = { ...trials.counter, change: -1 };
    const newSubject = load(withSwitches(sites, changes), counter);
    const subject = newSubject();
    return (change) => {
      counter.change = changes.indexOf(change);
      return isConstant(change.site) ? newSubject() : subject;
    };
  };
}

function repairClue({ site, where, how }: Change, slice?: Slice, followed?: Followed): Clue {
  const { path, line } = site;
  if (where !== 'instead')
    return { path, line, evidence: 'omission', text: 'the run passes with one more statement here', how };
  const use = slice?.useAt(site);
  const values = use === undefined ? '' : formatValues(use, (one) => one.line === line);
  const details = (use && followed ? formatMoment(use, followed) : '') + (values && ` with ${values}`);
  const text = `the run passes after a change to this line${details && `, which ran${details}`}`;
  return { path, line, evidence: 'repair', text, how };
}

function linesOf(run: Observed, sites: Sites): Diagnosis['ran'] {
  const ran = sites.all.filter((site) => ranIn(run, site));
  const paths = [...new Set(ran.map(({ path }) => path))];
  return Object.fromEntries(
    paths.map((path) => [path, [...new Set(ran.filter((one) => one.path === path).map(({ line }) => line))]]),
  );
}
