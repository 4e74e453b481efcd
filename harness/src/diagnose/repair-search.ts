import type { Subject } from '../run/subject.ts';
import type { Change } from './change.ts';
import type { Observations, Observed } from './observe.ts';
import type { Lines, Repair } from './records.ts';
import { isIn, ranIn } from './suspicion.ts';
import type { Trial, Trials } from './trials.ts';

/** The work for all changes, and for finding rivals of a change that repairs everything. */
const MAX_COST = 50_000;
const MAX_COST_OF_RIVALS = 6000;
/** If the failing run is so long that fewer changes could be tried, none is. */
const MIN_CHANGES = 50;
/** The work for trying one change in runs that passed. */
const MAX_COST_OF_PASSING = 2000;
/** The other failing runs in which it is tried: their number, and their cost so far. */
const MAX_FAILING = { runs: 8, cost: 1200 };
/** A repaired run is longer than the failing one. It has passed if it is this much longer. */
const EXTRA_COST = 300;
/** A change may only steer a run around the mistake. That is unlikely if it repairs so many runs, or alters so few of those that passed. */
const CONVINCING = { repairedRuns: 5, alteredShare: 0.15 };
/** A repair is no rival of one that is so many times more likely. */
const MAX_ODDS_RATIO = 4;
const MAX_REPAIRS = 8;
/** The search with new seeds: for so many changes, and its work for each. */
const NEW_SEEDS = { changes: 3, cost: 4000 };

interface Finding {
  readonly change: Change;
  /** The share of the failing runs that pass with it. */
  readonly repaired: number;
  /** It breaks no run, and doesn't seem to help by accident. */
  readonly isSound: boolean;
}

export function isWorthSearching({ shortest }: Observations): boolean {
  return shortest.cost * MIN_CHANGES <= MAX_COST;
}

/** Tries changes in the failing run, and those that help in other runs. */
export class RepairSearch {
  readonly #trials: Trials;
  readonly #seen: Observations;
  readonly #focus: readonly Lines[];
  readonly #failing: readonly Observed[];
  /** Runs that have exposed a change come first. */
  #passing: readonly Observed[];

  constructor(trials: Trials, seen: Observations, focus: readonly Lines[]) {
    this.#focus = focus;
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

  /** `changes`: the most likely first. `apply` returns the submission with a change. `newRuns` have new seeds. */
  async find(
    changes: readonly Change[],
    apply: (change: Change) => Subject,
    newRuns: () => Iterable<Pick<Observed, 'check' | 'body'>>,
  ): Promise<readonly Repair[]> {
    const findings: Finding[] = [];
    let end = this.#trials.spent + MAX_COST;
    for (const change of changes) {
      if (this.#trials.spent > end) break;
      if (findings.some((known) => isPerfect(known) && known.change.odds > MAX_ODDS_RATIO * change.odds))
        break;
      if (findings.some((known) => isPerfect(known) && isSamePlace(known.change, change))) continue;
      const finding = await this.#try(change, apply(change));
      if (finding === undefined) continue;
      findings.push(finding);
      if (isPerfect(finding)) end = Math.min(end, this.#trials.spent + MAX_COST_OF_RIVALS);
    }
    findings.sort((a, b) => Number(b.isSound) - Number(a.isSound) || b.repaired - a.repaired);
    const best = findings[0]?.repaired ?? 0;
    const distinct = findings
      .filter(({ change }, i) => findings.findIndex((other) => isSamePlace(other.change, change)) === i)
      .slice(0, MAX_REPAIRS);
    const repairs: Repair[] = [];
    for (const [i, { change, isSound, repaired }] of distinct.entries()) {
      const { site, how } = change;
      const isCandidate = isSound && repaired === best && i < NEW_SEEDS.changes;
      const isConfirmed = isCandidate && (await this.#survives(apply(change), newRuns()));
      repairs.push({ path: site.path, line: site.line, endLine: site.line, how, isConfirmed });
    }
    return repairs;
  }

  /** Whether no new run fails like the target. A change may repair the known runs by accident, and keep the bug. */
  async #survives(subject: Subject, runs: Iterable<Pick<Observed, 'check' | 'body'>>): Promise<boolean> {
    const { target } = this.#seen;
    const hasPassed = (id: string): boolean =>
      this.#passing.some(({ check }) => check === id) &&
      !this.#seen.failing.some(({ check }) => check === id);
    const end = this.#trials.spent + NEW_SEEDS.cost;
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

  async #try(change: Change, subject: Subject): Promise<Finding | undefined> {
    const repeat = ({ body, cost, verdict }: Observed): Promise<Trial> =>
      this.#trials.run(subject, body, verdict === 'cut' ? cost - 1 : 2 * cost + EXTRA_COST);
    const passes = async (run: Observed): Promise<boolean> => (await repeat(run)).verdict !== 'fail';
    const { shortest, target } = this.#seen;
    const first = await repeat(shortest);
    if (first.verdict === 'fail') return undefined;
    // Runs that never reach the code fail because of another mistake.
    const failing = this.#failing
      .filter((run) => ranIn(run, change.site) || (run.rule && run.rule === target.rule))
      .slice(0, MAX_FAILING.runs);
    let [passed, failed] = [1, 0];
    // In unfinished work, most other runs fail for other reasons.
    const isRelated = ({ rule, check }: Observed): boolean =>
      check === target.check || (rule !== undefined && rule === target.rule);
    const unrepaired = new Set(failing.filter(isRelated));
    for (const run of new Set([...unrepaired, ...failing])) {
      if (await passes(run)) {
        passed++;
        unrepaired.delete(run);
      } else if (++failed > passed + 1) break;
    }
    const repaired = passed / (1 + failing.length);
    if (target !== shortest && !(await passes(target))) return undefined;
    const doubtful = first.verdict === 'pass' ? { change, repaired, isSound: false } : undefined;
    let [compared, altered] = [0, 0];
    const end = this.#trials.spent + MAX_COST_OF_PASSING * repaired;
    for (const run of this.#passing.filter((one) => ranIn(one, change.site))) {
      if (this.#trials.spent > end) break;
      const { verdict, steps } = await repeat(run);
      if (run.verdict === 'pass' && run.isSimulated) {
        compared++;
        if (steps !== run.steps) altered++;
      }
      // A storm of messages keeps a run from failing, and from ending.
      if (verdict === 'pass' || verdict === run.verdict) continue;
      this.#passing = [...new Set([run, ...this.#passing])];
      return doubtful;
    }
    // One run is too little to blame everyday code instead of the wrong step.
    const simulated = this.#passing.filter(({ isSimulated }) => isSimulated);
    const isEveryday = 2 * simulated.filter((run) => ranIn(run, change.site)).length > simulated.length;
    const isThin = passed === 1 && target.rule !== undefined && isEveryday;
    const isConvincing =
      passed >= CONVINCING.repairedRuns ||
      (!isThin && altered <= CONVINCING.alteredShare * compared) ||
      this.#focus.some((lines) => isIn(change.site, lines));
    // So far, the run may only not have failed yet.
    const isSound =
      isConvincing &&
      (repaired > 0.5 || (target.isSimulated && unrepaired.size === 0 && passed > 1)) &&
      (first.verdict === 'pass' ||
        (await passes({ ...shortest, cost: shortest.cost + MAX_COST_OF_PASSING })));
    return isSound ? { change, repaired, isSound } : doubtful;
  }
}

function isPerfect({ repaired, isSound }: Finding): boolean {
  return isSound && repaired === 1;
}

/** The same statement often helps anywhere in a function. */
function isSamePlace(a: Change, b: Change): boolean {
  if (a.where !== 'instead' && b.where !== 'instead') return a.site.fn === b.site.fn;
  return a.site.path === b.site.path && a.site.line === b.site.line;
}

function oneOfEachFirst(runs: readonly Observed[]): readonly Observed[] {
  const firsts = runs.filter((run) => runs.find(({ check }) => check === run.check) === run);
  return [...new Set([...firsts, ...runs])];
}
