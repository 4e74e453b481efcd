/** Tests the checks on bugs that they weren't written for: which one-line changes do harm, and still pass? */
import { Script } from 'node:vm';
import { type Finding, hasFinding, type Outcome } from 'harness/runtime';
import type { ExpectedCheck, Lab } from '../../../course/catalogue.ts';
import { type PassMark, passes } from '../../../course/policy/pass-mark.ts';
import { sha256 } from '../../../files/hash.ts';
import { reportOutcome } from '../../../judging/load/locate.ts';
import { canLimit } from '../../../judging/points/limit.ts';
import { score } from '../../../judging/points/score.ts';
import { UsageError } from '../../../usage-error.ts';
import type { Entry, Outcomes } from '../runs/judge-many.ts';
import { judgeUntil, limited } from '../runs/judge-until.ts';
import { type Change, codeWith, type Harm, type Sample } from './changes.ts';
import { type Failed, type Group, groupsOf, searchGroups } from './group-search.ts';

interface MutateOptions {
  readonly mark: PassMark;
  readonly seed: number;
  /** The number of seeds for the search. */
  readonly effort: number;
  /** Search each change alone. */
  readonly isExact?: boolean | undefined;
  readonly workers?: number | undefined;
  /** Called whenever the sample has new verdicts. */
  readonly onProgress: (text: string) => void;
  /** Called with changes that did harm together, but not after their group was halved. */
  readonly onSuspects: (changes: readonly Change[], harm: Harm) => void;
}

/** Screening makes few runs of each random check, and skips long public scripts: a change that they catch is no escape anyway. */
const SCREENING = { maxRuns: 2, maxSteps: 1000 };
/** The most changes whose code a judge process gets at a time. */
const BATCH = 100;
/**
 * How many changes are searched together. `unseen` changes alter no run of the screening, so they can hardly mask each other.
 * `failing` ones fail a random check without harm, which would cut it short for the others.
 */
const GROUP_SIZES = { unseen: 48, seen: 16, failing: 8 };

/** A change that the screening didn't settle. */
interface Survivor {
  readonly change: Change;
  readonly bundleLines: readonly number[];
  effect: keyof typeof GROUP_SIZES;
}

/** Gives each change of a sample its verdict. */
export class MutationAudit {
  readonly #lab: Lab;
  readonly #sample: Sample;
  readonly #options: MutateOptions;
  readonly #survivors: Survivor[] = [];
  /** The random checks of the required parts that simulate runs. */
  readonly #searching = new Set<string>();

  constructor(lab: Lab, sample: Sample, options: MutateOptions) {
    this.#lab = lab;
    this.#sample = sample;
    this.#options = options;
  }

  async run(): Promise<void> {
    const { seed, effort, onProgress } = this.#options;
    for (const base of new Set(this.#sample.changes.map((change) => change.base))) await this.#screen(base);
    await this.#scoreHarmful();
    for (let i = 1; i <= effort; i++) {
      const groupCount = await this.#search(Number.parseInt(sha256(`${seed} ${i}`).slice(0, 7), 16));
      onProgress(`searched with seed ${i} of ${effort}; groups: ${groupCount}`);
      await this.#scoreHarmful();
    }
  }

  /** Runs the scripted checks and a few random runs on each change alone. */
  async #screen(base: string): Promise<void> {
    const lab = this.#lab;
    const { workers, onProgress } = this.#options;
    const open = this.#sample.changes.filter((change) => change.base === base && !change.harm);
    if (open.length === 0) return;
    const job = { maxRuns: SCREENING.maxRuns };
    const required = lab.expected.filter(
      (check) => check.kind !== 'exploration' && canLimit(lab, { ...check, hidden: false }),
    );
    const [first] = await judgeUntil(lab, [{ bundles: this.#bundles(base, []), checks: required }], job);
    const unchanged: Outcomes = first?.outcomes ?? new Map();
    const [failed] = failedIn(unchanged);
    if (failed) throw new UsageError(`${base} fails ${failed.id} without a change. Fix this first.`);
    const stepsOf = ({ id }: ExpectedCheck): number => unchanged.get(id)?.steps ?? 0;
    // Guarantees are about simulated runs, so other checks can only limit a score as basic scenarios.
    const simulated = required.filter((check) => check.isBasic || stepsOf(check) > 0);
    for (const { id, kind } of simulated) if (kind === 'property') this.#searching.add(id);
    const checks = simulated
      .filter(
        (one) => one.isBasic || one.hidden || one.kind === 'property' || stepsOf(one) <= SCREENING.maxSteps,
      )
      .sort((a, b) => Number(a.hidden) - Number(b.hidden) || stepsOf(a) - stepsOf(b));

    for (const change of open)
      if (!compiles(codeWith(this.#sample, base, [change]))) change.verdict = 'invalid';
    for (const batch of inBatches(open.filter(({ verdict }) => verdict === undefined))) {
      const entries = batch.map((change) => ({
        change,
        checks,
        stopAt: limited(lab),
        bundles: this.#bundles(base, [change]),
      }));
      for (const { change, outcomes, stop } of await judgeUntil(lab, entries, job, workers)) {
        const isSeen = checks.some((check) => (outcomes.get(check.id)?.steps ?? 0) !== stepsOf(check));
        this.#classify(change, failedIn(outcomes), stop, isSeen);
      }
      onProgress(`screened changes of ${base}: ${batch.length}`);
    }
  }

  /** Records what the screening found. A change `isSeen` if it altered the number of steps of a check. */
  #classify(change: Change, failed: readonly Outcome[], stop: Outcome | undefined, isSeen: boolean): void {
    const harm = failed.find((outcome) => hasFinding(outcome, 'unsafe'));
    if (harm !== undefined) {
      change.harm = { check: harm.id, seed: harm.failure?.seed };
      // With fewer runs, a random check makes other moves than the real one.
      if (stop !== undefined && stop.failure?.seed === undefined) change.verdict = 'caught';
    } else if (stop !== undefined) {
      change.verdict = 'stuck';
    } else {
      change.verdict = 'survivor';
      const isFailing = failed.some(({ id }) => this.#searching.has(id));
      const effect = isFailing ? 'failing' : isSeen ? 'seen' : 'unseen';
      this.#survivors.push({ change, bundleLines: change.bundleLines, effect });
    }
  }

  /** Runs the random checks with one seed on all survivors. Returns the number of groups. */
  async #search(seed: number): Promise<number> {
    const { isExact, onSuspects } = this.#options;
    // With each seed, a change has other neighbors.
    const order = ({ change }: Survivor): string => sha256(`${seed} ${change.name}`);
    const open = this.#survivors
      .filter(({ change }) => !change.harm)
      .sort((a, b) => order(a).localeCompare(order(b)));
    const together = Object.keys(this.#sample.bases).flatMap((base) =>
      Object.entries(GROUP_SIZES).flatMap(([effect, size]) =>
        groupsOf(
          open.filter((one) => one.change.base === base && one.effect === effect),
          isExact ? 1 : size,
        ),
      ),
    );
    for (const batch of inBatches(together.map((members) => ({ members, checks: [...this.#searching] })))) {
      for (const { members, check, isHarm } of await searchGroups(batch, (some) => this.#judge(some, seed))) {
        const [only, other] = members;
        if (only === undefined || other !== undefined) {
          if (isHarm)
            onSuspects(
              members.map(({ change }) => change),
              { check, seed },
            );
        } else if (isHarm) only.change.harm ??= { check, seed };
        else only.effect = 'failing';
      }
    }
    return together.length;
  }

  async #judge(groups: readonly Group<Survivor>[], seed: number): Promise<Failed<Survivor>[]> {
    const { isExact, workers } = this.#options;
    const entries = groups.map((group) => {
      const changes = group.members.map(({ change }) => change);
      const checks = group.checks.flatMap((id) => this.#lab.expected.filter((check) => check.id === id));
      const finding: Finding = isExact || group.members[0]?.effect === 'failing' ? 'unsafe' : 'failure';
      return {
        group,
        checks,
        stopAt: () => finding,
        bundles: this.#bundles(changes[0]?.base ?? '', changes),
      };
    });
    const judged = await judgeUntil(this.#lab, entries, { seeds: [seed] }, workers);
    return judged.flatMap(({ group, stop }) =>
      stop === undefined ? [] : { ...group, check: stop.id, isHarm: hasFinding(stop, 'unsafe') },
    );
  }

  /** Runs the real checks on the changes that were found to be harmful, until a failure limits their score. */
  async #scoreHarmful(): Promise<void> {
    const lab = this.#lab;
    const { mark, workers, onProgress } = this.#options;
    const open = this.#sample.changes.filter(
      ({ harm, verdict }) => harm && verdict !== 'caught' && verdict !== 'escape',
    );
    for (const batch of inBatches(open)) {
      const entries = batch.map((change) => {
        const order = (check: ExpectedCheck): number =>
          !canLimit(lab, check) ? 3 : check.id === change.harm?.check ? 0 : check.kind === 'example' ? 1 : 2;
        const checks = lab.expected.toSorted((a, b) => order(a) - order(b));
        return { change, checks, stopAt: limited(lab), bundles: this.#bundles(change.base, [change]) };
      });
      for (const { change, outcomes, stop } of await judgeUntil(lab, entries, {}, workers)) {
        if (stop === undefined) change.points = pointsOf(lab, outcomes, mark);
        change.verdict = change.points !== undefined && passes(change.points, mark) ? 'escape' : 'caught';
      }
      onProgress(`scored harmful changes: ${batch.length}`);
    }
  }

  #bundles(base: string, changes: readonly Change[]): Entry['bundles'] {
    const code = codeWith(this.#sample, base, changes);
    return new Map([['simulated', { code, map: '', loads: new Map(), problems: [] }]]);
  }
}

function inBatches<T>(items: readonly T[]): T[][] {
  return Array.from({ length: Math.ceil(items.length / BATCH) }, (_, i) =>
    items.slice(i * BATCH, (i + 1) * BATCH),
  );
}

function compiles(code: string): boolean {
  try {
    new Script(code);
    return true;
  } catch {
    return false;
  }
}

function failedIn(outcomes: Outcomes): Outcome[] {
  return [...outcomes.values()].filter(({ verdict }) => verdict === 'fail');
}

function pointsOf(lab: Lab, outcomes: Outcomes, mark: PassMark): number {
  const findings = {
    outcomes: [...outcomes.values()].map((outcome) => reportOutcome(outcome)),
    declared: lab.expected.map(({ id }) => id),
  };
  return score(lab, lab.expected, findings, mark).points;
}
