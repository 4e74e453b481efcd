import { types } from '#host/values';
import type { RunReport } from '../evidence/run-report.ts';
import { withBudget } from '../node/counter.ts';
import type { Simulation } from '../sim/engine/simulation.ts';
import type { Ending, Findings, Lead } from '../sim/findings.ts';
import type { FirstViolation } from '../sim/monitors/monitor-set.ts';
import type { SituationCount, SituationWatch } from '../sim/monitors/situations.ts';
import { CalledObjects } from './called-objects.ts';
import { formatLoggedValue, MAX_VALUE_CHARS, truncate } from './format-value.ts';
import { type Involved, involvedCalls } from './involved-calls.ts';
import { Mismatches } from './mismatches.ts';

/** The simulation of a run, for its report. */
export interface RunReporter {
  readonly simulation: Simulation;
  readonly findings: Findings;
  readonly situations?: SituationWatch | undefined;
  /** One line for each step. */
  readonly lines: (ending: Ending) => readonly string[];
  readonly report: (ending: Ending) => RunReport;
}

/** What the simulations of a run showed, besides a failure. */
export interface RunSummary {
  readonly steps: number;
  /** Those of them in which the check waited in vain for progress. */
  readonly stuckSteps?: number;
  /** The wrong steps of each simulation. */
  readonly wrongSteps: readonly (readonly FirstViolation[])[];
  readonly leads: readonly Lead[];
  /** How many reigns were played, and how many of them decided something. */
  readonly reigns?: { readonly played: number; readonly decisive: number };
  readonly situations?: readonly SituationCount[];
}

/** Further lines are only counted. */
const MAX_LINES = 400;

/**
 * The calls between a check and a submission in one run, written as code that repeats them: `detector.suspect(2)`,
 * `detector.leader() // → 1`.
 */
export class CallLog {
  readonly #lines: string[] = [];
  readonly #names = new Map<string, number>();
  /** The name of the object whose field or method was read last, unless another was made since. */
  lastRead: string | undefined;
  #dropped = 0;
  #depth = 0;
  readonly #simulations: RunReporter[] = [];
  /** The calls that returned a promise which is still pending, by its name in the log. */
  readonly #pending = new Map<string, () => string>();
  #promises = 0;
  /** Starts the lines of the task that is making a call: `A: `. */
  #task = '';
  readonly objects = new CalledObjects();
  /** The errors with which calls rejected. */
  readonly rejections: unknown[] = [];
  /** The last call into the submission, such as `MonLeaderDetector.suspect`. */
  lastCall: string | undefined;
  /** The run will ask `blame`, so its simulations need their `explainers` even if they pass. */
  needsAllRules = false;
  /** How the run ended, once it was reported. */
  ending: Ending = {};

  /** A log that is not `isKept` has no lines. Formatting them takes longer than many runs. */
  constructor(
    private readonly isKept = true,
    readonly mismatches: Mismatches = new Mismatches(),
  ) {}

  /** Returns a variable name for a new object: `detector` for the first `MonLeaderDetector`, then `detector2`. */
  newName(className: string): string {
    const word = (className.match(/[A-Z][a-z0-9]*$/)?.[0] ?? className).toLowerCase();
    const count = (this.#names.get(word) ?? 0) + 1;
    this.#names.set(word, count);
    this.lastRead = undefined;
    return numbered(word, count);
  }

  /** Adds a line, indented by the current call depth. */
  add(line: () => string): void {
    if (!this.isKept) return;
    if (this.#lines.length < MAX_LINES)
      this.#lines.push('  '.repeat(this.#depth) + this.#task + truncate(line()));
    else this.#dropped++;
  }

  /** Names `task` in the lines of the calls that `make` makes at once, and of their promises. */
  asTask<T>(task: string, make: () => T): T {
    const outer = this.#task;
    this.#task = `${task}: `;
    try {
      return make();
    } finally {
      this.#task = outer;
    }
  }

  /** Makes a call into the submission and logs it with its result. */
  call<T>(name: string, line: () => string, make: () => T): T {
    this.lastCall = name;
    this.add(line);
    const at = this.#dropped === 0 ? this.#lines.length - 1 : -1;
    this.#depth++;
    try {
      const result = withBudget(make);
      this.mismatches.contract.checkResult(name, result);
      if (types.isPromise(result)) this.#logPromise(name, result, line, at);
      else if (result !== undefined && at >= 0 && !this.#lines[at]?.trimStart().startsWith('const '))
        this.#append(at, ` // → ${formatLoggedValue(result)}`);
      return result;
    } catch (error) {
      if (at >= 0) this.#append(at, ' // threw');
      throw error;
    } finally {
      this.#depth--;
    }
  }

  /** Adds a simulation. Only the last one is reported in detail. */
  attach(simulation: RunReporter): void {
    this.#simulations.push(simulation);
  }

  get summary(): RunSummary {
    const sum = (count: (one: RunReporter) => number): number =>
      this.#simulations.reduce((total, one) => total + count(one), 0);
    return {
      steps: sum(({ simulation }) => simulation.steps),
      stuckSteps: sum(({ findings }) => findings.stuckSteps),
      reigns: {
        played: sum(({ findings }) => findings.reignStarts.length),
        decisive: sum(({ findings }) => findings.decisiveReignCount),
      },
      wrongSteps: this.#simulations.map(({ findings }) => findings.wrongSteps),
      leads: this.#simulations.flatMap(({ findings }) => findings.leads),
      situations: this.#simulations.flatMap(({ situations }) => situations?.counts ?? []),
    };
  }

  /** Makes the first step that broke one of these requirements the failure of the run. Returns whether there is one. */
  blame(requirements: readonly string[]): boolean {
    return this.#simulations.some(({ simulation, findings }) => {
      findings.fatal = simulation.violations.find(({ violation }) =>
        requirements.includes(violation.requirement ?? ''),
      );
      return findings.fatal !== undefined;
    });
  }

  /** Whether the check forged a message in the last simulation. */
  get isForged(): boolean {
    return this.#simulations.at(-1)?.simulation.isForged ?? false;
  }

  lines(ending: Ending = {}): readonly string[] {
    const own = this.#dropped === 0 ? this.#lines : [...this.#lines, `… and ${this.#dropped} more`];
    const steps = this.reported?.lines(ending) ?? [];
    return [...own, ...steps.map((line) => truncate(line, MAX_VALUE_CHARS))];
  }

  /** What a failure at this point involves. Unknown if the last lines are missing. */
  involved(): Involved | undefined {
    if (this.#dropped > 0) return undefined;
    const objects = [...this.#names].flatMap(([word, length]) =>
      Array.from({ length }, (_, i) => numbered(word, i + 1)),
    );
    const promises = Array.from({ length: this.#promises }, (_, i) => `p${i + 1}`);
    return involvedCalls(this.#lines, new Set([...objects, ...promises]), this.lastRead);
  }

  report(ending: Ending): RunReport | undefined {
    this.ending = ending;
    return this.reported?.report(ending);
  }

  /** The simulation that a report would be about. */
  get reported(): RunReporter | undefined {
    return this.#simulations.find(({ findings }) => findings.fatal !== undefined) ?? this.#simulations.at(-1);
  }

  /** Calls whose promise is pending, oldest first: `p2 = channel.receive()`. */
  pending(): readonly string[] {
    return [...this.#pending].map(([name, line]) => `${name} = ${truncate(line(), MAX_VALUE_CHARS)}`);
  }

  /** Names the promise of a call, and adds another line when it settles: other calls may come between the two. */
  #logPromise(call: string, promise: Promise<unknown>, line: () => string, at: number): void {
    const name = `p${++this.#promises}`;
    const task = this.#task;
    const start = '  '.repeat(this.#depth - 1) + task;
    const called = this.#lines[at]?.slice(start.length);
    if (called !== undefined) this.#lines[at] = `${start}${name} = ${called}`;
    // Arguments may change until the line is needed.
    this.#pending.set(task + name, called === undefined ? line : () => called);
    const settle = (text: () => string) => {
      this.#pending.delete(task + name);
      this.add(() => `${task}${name} ${text()}`);
    };
    // The submission may have replaced the promise's own `then`.
    Promise.prototype.then.call(
      promise,
      (value) => {
        this.mismatches.contract.checkFulfilled(call, value);
        settle(() => (value === undefined ? 'is fulfilled' : `is fulfilled: ${formatLoggedValue(value)}`));
      },
      (error) => {
        this.rejections.push(error);
        settle(() => `is rejected: ${formatLoggedValue(error)}`);
      },
    );
  }

  #append(at: number, text: string): void {
    const line = this.#lines[at];
    if (line !== undefined) this.#lines[at] = line + truncate(text);
  }
}

function numbered(word: string, count: number): string {
  return count === 1 ? word : `${word}${count}`;
}
