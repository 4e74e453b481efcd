import type { RunSummary } from '../checks/call-log.ts';
import { PLAIN, type RunOptions } from '../checks/current-run.ts';
import type { Body } from '../checks/lab-test.ts';
import { type Failure, isUnsafe } from '../run/failure.ts';
import { RunFailed, type Subject, type SubjectBody } from '../run/subject.ts';
import { canBreak, type FirstViolation } from '../sim/monitors/monitor-set.ts';
import { sumSituations } from '../sim/monitors/situations.ts';
import type { Run } from './shrink-failure.ts';

/** What a check has used so far. */
export interface Usage {
  runs: number;
  steps: number;
  worlds: number;
  /** The steps of new runs, without those that shrink or repeat one, or wait in vain. Budgets of searches count these. */
  newSteps?: number;
  /** The ids of the guarantees that the wrong steps of its runs endanger. */
  endangered?: readonly string[];
  failsWithoutPart?: true;
  /** Of the runs that passed. */
  reigns?: RunSummary['reigns'];
  situations?: RunSummary['situations'];
  /** The check has changed since the run to repeat was saved, so all of it ran. */
  isOutdated?: true;
  /** Set if the search for harm was put off. */
  needsSearch?: boolean;
  /** What an exploration searched. */
  note?: string;
  /** The seed of the current property. */
  seed?: number;
}

/** A run that passed although it broke a rule. */
export interface WrongRun {
  readonly values: readonly unknown[];
  readonly rule: string;
  readonly step: number;
  readonly seed: number | undefined;
  readonly isDangerous: boolean;
}

type Values = readonly unknown[];
type RunnableBody = Exclude<Body<unknown>, { readonly kind: 'exploration' }>;

/** Runs the body of one check. Counts what it uses, and notes the wrong steps of runs that pass. */
export class Runs {
  readonly usage: Usage;
  readonly subject: Subject;
  /** By requirement: the run that broke it soonest, of the first seed that broke it. A dangerous step replaces any other. */
  readonly wrongRuns = new Map<string, WrongRun>();
  /** While this is set, `whilePassing` adds the runs that pass, and counts those in here without making them again. */
  passed: Map<Values, RunSummary> | undefined;
  readonly #body: RunnableBody;
  readonly #mayHurry: boolean;
  readonly #safety: readonly string[];
  #hasJustFailed = false;
  #hasStalled = false;

  constructor(
    body: RunnableBody,
    subject: Subject,
    usage: Usage,
    mayHurry = false,
    safety: readonly string[] = [],
  ) {
    this.#safety = safety;
    this.#mayHurry = mayHurry;
    this.#body = body;
    this.subject = subject;
    this.usage = usage;
  }

  /** Repeats a run, or tries a smaller one. Throws `RunFailed`. */
  readonly repeat: Run = async (values, options) => (await this.#run(values, options)).steps;

  /** Makes a new run with a log of its calls. */
  async logged(values: Values): Promise<RunSummary & { readonly failure?: Failure }> {
    this.usage.runs++;
    try {
      const summary = await this.#run(values, PLAIN);
      this.#note(values, summary);
      return summary;
    } catch (error) {
      if (!(error instanceof RunFailed)) throw error;
      this.#hasJustFailed = true;
      if (error.failure.guarantee?.part === undefined) {
        this.usage.failsWithoutPart = true;
        this.#hasStalled ||= isStall(error);
      }
      this.#count(error.summary);
      return { ...error.summary, failure: error.failure };
    }
  }

  /** Makes new runs without a log, which is faster, until one fails. Returns those that passed. */
  async whilePassing(samples: readonly Values[]): Promise<readonly RunSummary[]> {
    this.subject.console.take();
    const passed: RunSummary[] = [];
    for (const values of samples) {
      const summary = this.passed?.get(values) ?? (await this.#tryWithoutLog(values));
      if (summary === undefined) break;
      passed.push(summary);
      this.passed?.set(values, withoutNodes(summary));
      this.usage.runs++;
      this.usage.steps += summary.steps;
      this.#note(values, summary);
    }
    this.#hasJustFailed = passed.length < samples.length;
    return passed;
  }

  /** Makes a new run that will probably end like the last one. A failure needs a log. */
  async attempt(values: Values): ReturnType<Runs['logged']> {
    if (this.#mayHurry && this.#hasStalled) return this.#hurried(values);
    const [passed] = this.#hasJustFailed ? [] : await this.whilePassing([values]);
    return passed ?? this.logged(values);
  }

  /** Another stall is no news, so it is neither waited out nor returned. Any other failure is repeated in full. */
  async #hurried(values: Values): ReturnType<Runs['logged']> {
    let summary: RunSummary;
    try {
      summary = await this.#run(values, { ...PLAIN, isTrial: true, isHurried: true });
    } catch (error) {
      if (!(error instanceof RunFailed)) throw error;
      if (!isStall(error)) return this.logged(values);
      summary = error.summary;
    }
    this.usage.runs++;
    this.#count(summary);
    return summary;
  }

  /** Returns `undefined` if the run fails. */
  async #tryWithoutLog(values: Values): Promise<RunSummary | undefined> {
    const [summary] = await this.subject.runWhilePassing([this.#bodyWith(values)]);
    return summary;
  }

  async #run(values: Values, options: RunOptions): Promise<RunSummary> {
    // Only the output of the last run is reported.
    this.subject.console.take();
    try {
      const summary = await this.subject.run(this.#bodyWith(values), options);
      this.usage.steps += summary.steps;
      return summary;
    } catch (error) {
      if (error instanceof RunFailed) this.usage.steps += error.steps;
      throw error;
    }
  }

  #bodyWith(values: Values): SubjectBody {
    const body = this.#body;
    return typeof body === 'object' ? (student) => body.run(student, ...values) : body;
  }

  /** One wrong step of each simulation, since later ones may only be its consequences: the first dangerous one, or else the first. */
  #reportedSteps({ wrongSteps }: RunSummary): readonly FirstViolation[] {
    return wrongSteps
      .map((all) => all.find((one) => this.#isDangerous(one)) ?? all[0])
      .filter((one) => one !== undefined);
  }

  #isDangerous(step: FirstViolation): boolean {
    return this.#safety.some((id) => canBreak(step, id));
  }

  #count(summary: RunSummary): void {
    const { steps, stuckSteps = 0 } = summary;
    const { newSteps = 0, endangered = [] } = this.usage;
    this.usage.newSteps = newSteps + steps - stuckSteps;
    const ids = this.#reportedSteps(summary).flatMap(({ violation }) => violation.explains ?? []);
    if (ids.length > 0) this.usage.endangered = [...new Set([...endangered, ...ids])];
  }

  #note(values: Values, summary: RunSummary): void {
    const { reigns, situations } = summary;
    this.#hasJustFailed = false;
    this.#count(summary);
    const { seed, reigns: { played = 0, decisive = 0 } = {} } = this.usage;
    if (reigns?.played)
      this.usage.reigns = { played: played + reigns.played, decisive: decisive + reigns.decisive };
    if (situations?.length)
      this.usage.situations = sumSituations(situations.concat(this.usage.situations ?? []));
    for (const one of this.#reportedSteps(summary)) {
      const { step, violation } = one;
      const isDangerous = this.#isDangerous(one);
      const { rule, requirement = rule } = violation;
      const known = this.wrongRuns.get(requirement);
      const replaces =
        known === undefined ||
        (known.isDangerous === isDangerous ? known.seed === seed && step < known.step : isDangerous);
      if (replaces) this.wrongRuns.set(requirement, { values, rule, step, seed, isDangerous });
    }
  }
}

/** A violation can name other steps, which would keep the nodes of their run in memory. */
function withoutNodes(summary: RunSummary): RunSummary {
  const bare = (step: FirstViolation): FirstViolation => {
    const {
      named: _named,
      cause: _cause,
      contradicts: _other,
      alsoBroken: _also,
      ...violation
    } = step.violation;
    return { ...step, violation };
  };
  return { ...summary, wrongSteps: summary.wrongSteps.map((all) => all.map(bare)) };
}

/** A long wait can use up the steps of a run before its time. */
function isStall({ failure, summary: { stuckSteps = 0 } }: RunFailed): boolean {
  const isOutOfSteps = failure.kind === 'thrown' && failure.frames.length === 0 && stuckSteps > 0;
  return isOutOfSteps || (failure.liveness === true && !isUnsafe(failure));
}
