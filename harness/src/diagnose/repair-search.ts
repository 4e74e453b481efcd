import type { Subject } from '../run/subject.ts';
import type { Change } from './change.ts';
import type { Leads } from './leads.ts';
import type { Observations, Observed } from './observe.ts';
import type { DiagnosisRequest } from './records.ts';
import { isStall } from './stall.ts';
import { isSwitch } from './steering.ts';
import { isIn, isInSmallEdit, ranIn } from './suspicion.ts';
import type { Checkpoint, Trial, Trials } from './trials.ts';

/** The work for all changes, and for finding a better one than a change that leaves some runs failing. */
const MAX_COST = 60_000;
const MAX_COST_OF_RIVALS = 15_000;
const MAX_COST_AFTER_WORKAROUND = 20_000;
/** If the failing run is so long that fewer changes could be tried, none is. */
const MIN_CHANGES = 40;
const MAX_CHANGES = 1500;
/** The work for trying one change in runs that passed. */
const MAX_COST_OF_PASSING = 2000;
const MAX_BROKEN = 3;
/** The other failing runs in which it is tried: their number, and their cost so far. */
const MAX_FAILING = { runs: 8, cost: 1200 };
/** A repaired run is longer than the failing one. It has passed if it is this much longer. */
const EXTRA_COST = 300;
/** The work for running it to its end. A change may only make it endless. */
const MAX_COST_OF_END = 20_000;
/** A change may only steer a run around the mistake. That is unlikely if it repairs so many runs, or alters so few of those that passed. */
const CONVINCING = { repairedRuns: 5, alteredShare: 0.15 };
/** The work for searching with new seeds, for each change. */
const MAX_COST_OF_NEW_SEEDS = 3000;

type Request = Pick<DiagnosisRequest, 'focus' | 'changed'>;
type NewRuns = () => Iterable<Pick<Observed, 'check' | 'body'>>;

/** Loads the submission with changes, and returns a function that puts one of them in effect. */
export type Switchboard = (changes: readonly Change[]) => (change: Change) => Subject;

/** Reasons to distrust a change that makes the failing run pass. */
export interface Doubts {
  readonly isSteering: (change: Change) => boolean;
  readonly leads: Leads;
  /** A line is known already, so a partial repair, or one that only switches code off, is of no use. */
  readonly hasOtherEvidence: boolean;
}

interface TriedChange {
  readonly change: Change;
  /** The share of the failing runs that pass with it, and the others. */
  readonly repaired: number;
  readonly unrepaired: readonly Observed[];
  /** It may only work around the mistake. */
  readonly isDoubtful: boolean;
}

/** How many changes are worth preparing, if trying one has this cost. Some end their run early. */
export function countAffordable(costOfTrial: number): number {
  const count = Math.floor(MAX_COST / costOfTrial);
  return count < MIN_CHANGES ? 0 : Math.min(MAX_CHANGES, 2 * count);
}

/** Tries changes in the failing run, and those that help in other runs. */
export class RepairSearch {
  readonly #trials: Trials;
  readonly #seen: Observations;
  readonly #request: Request;
  readonly #checkpoint: Checkpoint | undefined;
  readonly #doubts: Doubts;
  readonly #load: Switchboard;
  readonly #failing: readonly Observed[];
  readonly #passing: readonly Observed[];
  /** The passing runs that changes broke most recently. Most harmful changes break the same few. */
  #broken: readonly Observed[] = [];

  constructor(
    trials: Trials,
    seen: Observations,
    request: Request,
    load: Switchboard,
    doubts: Doubts,
    checkpoint?: Checkpoint,
  ) {
    this.#doubts = doubts;
    this.#request = request;
    this.#checkpoint = checkpoint;
    this.#load = load;
    this.#trials = trials;
    this.#seen = seen;
    const isAlike = ({ isSimulated }: Observed): boolean => isSimulated === seen.target.isSimulated;
    this.#passing = [...new Set([...oneOfEachFirst(seen.passing.filter(isAlike)), ...seen.passing])];
    let cost = 0;
    this.#failing = oneOfEachFirst(
      seen.failing.filter((run) => isAlike(run) && run !== seen.shortest),
    ).filter((run, i) => {
      cost += run.cost;
      return i < 2 || cost <= MAX_FAILING.cost;
    });
  }

  /** The change that repairs the most runs. `changes`: the most likely first. `newRuns` have new seeds. */
  async find(changes: readonly Change[], newRuns: NewRuns): Promise<Change | undefined> {
    const apply = this.#load(changes);
    let best: TriedChange | undefined;
    let hasWorkaround = false;
    let end = this.#trials.spent + MAX_COST;
    for (const change of changes) {
      if (this.#trials.spent > end) break;
      if (this.#doubts.hasOtherEvidence && isSwitch(change)) continue;
      // Where one change steers around the mistake, many others do too.
      if (hasWorkaround && (this.#doubts.isSteering(change) || isSwitch(change))) continue;
      const subject = apply(change);
      const finding = await this.#try(change, subject, best);
      if (finding?.isDoubtful) {
        hasWorkaround = true;
        end = Math.min(end, this.#trials.spent + MAX_COST_AFTER_WORKAROUND);
        continue;
      }
      if (finding === undefined || !(await this.#survives(subject, newRuns()))) continue;
      if (finding.repaired > (best?.repaired ?? 0)) best = finding;
      if (finding.unrepaired.length === 0) break;
      end = Math.min(end, this.#trials.spent + MAX_COST_OF_RIVALS);
    }
    return best?.change;
  }

  /** The first of several forms of a repair with which the failing run passes too. */
  async firstWorking(changes: readonly Change[]): Promise<Change | undefined> {
    if (changes.length === 1) return changes[0];
    const apply = this.#load(changes);
    for (const change of changes) if (await this.#passes(apply(change), this.#seen.target)) return change;
    return undefined;
  }

  /** Whether no new run fails like the target. A change may repair the known runs by accident, and keep the bug. */
  async #survives(subject: Subject, runs: ReturnType<NewRuns>): Promise<boolean> {
    const { target } = this.#seen;
    const hasPassed = (id: string): boolean =>
      this.#passing.some(({ check }) => check === id) &&
      !this.#seen.failing.some(({ check }) => check === id);
    const end = this.#trials.spent + MAX_COST_OF_NEW_SEEDS;
    for (const { check, body } of runs) {
      if (this.#trials.spent >= end) break;
      const { verdict, rule, failure } = await this.#trials.run(subject, body, end - this.#trials.spent);
      const guarantee = target.failure?.guarantee?.id;
      const isAlike =
        guarantee === undefined
          ? check === target.check || hasPassed(check)
          : guarantee === failure?.guarantee?.id;
      if (verdict === 'fail' && rule === target.rule && (rule !== undefined || isAlike)) return false;
    }
    return true;
  }

  #repeat(subject: Subject, { body, cost, verdict }: Observed, checkpoint?: Checkpoint): Promise<Trial> {
    const maxCost = verdict === 'cut' ? cost - 1 : 2 * cost + EXTRA_COST;
    return this.#trials.run(subject, body, maxCost, {}, checkpoint);
  }

  async #passes(subject: Subject, run: Observed): Promise<boolean> {
    return (await this.#repeat(subject, run)).verdict !== 'fail';
  }

  /** Returns a finding if the change repairs the failure, breaks no run, and doesn't seem to help by accident. */
  async #try(
    change: Change,
    subject: Subject,
    best: TriedChange | undefined,
  ): Promise<TriedChange | undefined> {
    const passes = (run: Observed): Promise<boolean> => this.#passes(subject, run);
    const { shortest, target } = this.#seen;
    const first = await this.#repeat(subject, shortest, this.#checkpoint);
    if (first.verdict === 'fail') return undefined;
    for (const run of this.#broken)
      if (ranIn(run, change.site) && (await this.#retry(subject, run)) === undefined) return undefined;
    // Many changes switch a faulty feature off. A better one must repair a run that needs the feature.
    if (best !== undefined && best.unrepaired.length > 0) {
      let isBetter = false;
      for (const run of best.unrepaired) isBetter ||= await passes(run);
      if (!isBetter) return undefined;
    }
    // Runs that never reach the code fail because of another mistake.
    const failing = this.#failing
      .filter((run) => ranIn(run, change.site) || (run.rule && run.rule === target.rule))
      .slice(0, MAX_FAILING.runs);
    // In unfinished work, most other runs fail for other reasons.
    const related = failing.filter(
      ({ rule, check }) => check === target.check || (rule !== undefined && rule === target.rule),
    );
    const unrepaired = new Set([...related, ...failing]);
    let [passed, failed] = [1, 0];
    for (const run of [...unrepaired]) {
      if (await passes(run)) {
        passed++;
        unrepaired.delete(run);
      } else if (++failed > passed + 1) break;
    }
    const repaired = passed / (1 + failing.length);
    const repairsRelated = !related.some((run) => unrepaired.has(run));
    const isEnough = repairsRelated
      ? repaired > 0.5 || (target.isSimulated && (passed > 1 || this.#hasLead(change)))
      : passed > CONVINCING.repairedRuns;
    if (!isEnough) return undefined;
    if (this.#doubts.hasOtherEvidence && unrepaired.size > 0) return undefined;
    const altered = await this.#alteredShare(change, subject);
    if (altered === undefined || !this.#isConvincing(change, passed, repaired, altered)) return undefined;
    if (target !== shortest && !(await passes(target))) return undefined;
    // So far, the run may only not have failed yet.
    const isOver =
      first.verdict === 'pass' ||
      (await this.#trials.run(subject, shortest.body, shortest.cost + MAX_COST_OF_END)).verdict === 'pass';
    const isDoubtful = this.#isDoubtful(change, passed, repaired, altered);
    return isOver ? { change, repaired, unrepaired: [...unrepaired], isDoubtful } : undefined;
  }

  #isDoubtful(change: Change, repairedCount: number, repairedShare: number, alteredShare: number): boolean {
    const { site } = change;
    if (isInSmallEdit(site, this.#request) || this.#request.focus.some((lines) => isIn(site, lines)))
      return false;
    const { leads } = this.#doubts;
    if (this.#hasLead(change)) return false;
    const isSteering = this.#doubts.isSteering(change);
    const isRemoteAddition = change.where !== 'instead' && leads.isRemote(change);
    // Such a change alters the schedule of most runs, and the mistake may just not show in the new one.
    if ((isSteering || isRemoteAddition) && alteredShare > CONVINCING.alteredShare) return true;
    // Switching a feature off helps only the runs that can do without it.
    if (isSwitch(change) && repairedShare <= 0.5) return true;
    const isLuck = repairedCount === 1 && this.#seen.target.isSimulated && leads.isRemote(change);
    return isLuck && (isSteering || isRemoteAddition || isSwitch(change));
  }

  #hasLead(change: Change): boolean {
    return change.isSuggested === true || this.#doubts.leads.supports(change);
  }

  /** Repeats a run that passed. Returns `undefined` if the change breaks it. */
  async #retry(subject: Subject, run: Observed): Promise<Trial | undefined> {
    const trial = await this.#repeat(subject, run);
    // A storm of messages keeps a run from failing, and from ending.
    if (trial.verdict === 'pass' || trial.verdict === run.verdict) return trial;
    this.#broken = [...new Set([run, ...this.#broken])].slice(0, MAX_BROKEN);
    return undefined;
  }

  /** The share of the passing runs that take other steps with the change, or `undefined` if it breaks one. */
  async #alteredShare({ site }: Change, subject: Subject): Promise<number | undefined> {
    let [compared, altered] = [0, 0];
    const end = this.#trials.spent + MAX_COST_OF_PASSING;
    for (const run of this.#passing.filter((one) => ranIn(one, site))) {
      if (this.#trials.spent > end) break;
      const trial = await this.#retry(subject, run);
      if (trial === undefined) return undefined;
      if (run.verdict !== 'pass' || !run.isSimulated) continue;
      compared++;
      if (trial.steps !== run.steps) altered++;
    }
    return altered / Math.max(1, compared);
  }

  #isConvincing(change: Change, repairedCount: number, repairedShare: number, alteredShare: number): boolean {
    const { site, isSuggested } = change;
    if (repairedCount === 1 && repairedShare <= 0.5) return alteredShare <= CONVINCING.alteredShare;
    // One run is too little to blame everyday code instead of the wrong step.
    const simulated = this.#passing.filter(({ isSimulated }) => isSimulated);
    const isEveryday = 2 * simulated.filter((run) => ranIn(run, site)).length > simulated.length;
    const isThin = repairedCount === 1 && this.#seen.target.rule !== undefined && isEveryday;
    return (
      repairedCount >= CONVINCING.repairedRuns ||
      (!isThin && alteredShare <= CONVINCING.alteredShare) ||
      isSuggested === true ||
      (this.#hasLead(change) && (repairedCount > 1 || alteredShare <= CONVINCING.alteredShare)) ||
      isInSmallEdit(site, this.#request) ||
      // It is easy to steer a run around a wrong step, but not out of a stall.
      (repairedCount > 1 && repairedShare === 1 && isStall(this.#seen.target)) ||
      ((repairedCount > 1 || alteredShare < 1) && this.#request.focus.some((lines) => isIn(site, lines)))
    );
  }
}

function oneOfEachFirst(runs: readonly Observed[]): readonly Observed[] {
  const firsts = runs.filter((run) => runs.find(({ check }) => check === run.check) === run);
  return [...new Set([...firsts, ...runs])];
}
