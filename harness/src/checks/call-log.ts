import { types } from 'node:util';
import { withBudget } from '../node/counter.ts';
import type { RunReport } from '../sim/run-report.ts';
import { formatValue, truncate } from './format-value.ts';

/** The simulation of a run, for its report. */
export interface RunReporter {
  /** One line for each step. */
  readonly lines: () => readonly string[];
  readonly report: () => RunReport;
  readonly steps: () => number;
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
  #dropped = 0;
  #depth = 0;
  #simulation: RunReporter | undefined;
  #stepsBefore = 0;
  /** The calls that returned a promise which is still pending, by its name in the log. */
  readonly #pending = new Map<string, () => string>();
  #promises = 0;
  /** The errors with which calls rejected. */
  readonly rejections: unknown[] = [];
  /** The last call into the submission, such as `MonLeaderDetector.suspect`. */
  lastCall: string | undefined;

  /** A log that is not `isKept` has no lines. Formatting them takes longer than many runs. */
  constructor(private readonly isKept = true) {}

  /** Returns a variable name for a new object: `detector` for the first `MonLeaderDetector`, then `detector2`. */
  newName(className: string): string {
    const word = (className.match(/[A-Z][a-z0-9]*$/)?.[0] ?? className).toLowerCase();
    const count = (this.#names.get(word) ?? 0) + 1;
    this.#names.set(word, count);
    return count === 1 ? word : `${word}${count}`;
  }

  /** Adds a line, indented by the current call depth. */
  add(line: () => string): void {
    if (!this.isKept) return;
    if (this.#lines.length < MAX_LINES) this.#lines.push('  '.repeat(this.#depth) + truncate(line()));
    else this.#dropped++;
  }

  /** Makes a call into the submission and logs it with its result. */
  call<T>(name: string, line: () => string, make: () => T): T {
    this.lastCall = name;
    this.add(line);
    const at = this.#dropped === 0 ? this.#lines.length - 1 : -1;
    this.#depth++;
    try {
      const result = withBudget(make);
      if (types.isPromise(result)) this.#logPromise(result, line, at);
      else if (result !== undefined && at >= 0 && !this.#lines[at]?.trimStart().startsWith('const '))
        this.#append(at, ` // → ${formatValue(result)}`);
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
    this.#stepsBefore = this.steps;
    this.#simulation = simulation;
  }

  /** The number of simulated steps, of all simulations. */
  get steps(): number {
    return this.#stepsBefore + (this.#simulation?.steps() ?? 0);
  }

  lines(): readonly string[] {
    const own = this.#dropped === 0 ? this.#lines : [...this.#lines, `… and ${this.#dropped} more`];
    return this.#simulation === undefined ? own : [...own, ...this.#simulation.lines().map(truncate)];
  }

  report(): RunReport | undefined {
    return this.#simulation?.report();
  }

  /** Calls whose promise is pending, oldest first: `p2 = channel.receive()`. */
  pending(): readonly string[] {
    return [...this.#pending].map(([name, line]) => `${name} = ${truncate(line())}`);
  }

  /** Names the promise of a call, and adds another line when it settles: other calls may come between the two. */
  #logPromise(promise: Promise<unknown>, line: () => string, at: number): void {
    const name = `p${++this.#promises}`;
    const called = this.#lines[at];
    if (called !== undefined) this.#lines[at] = called.replace(/^ */, (indent) => `${indent}${name} = `);
    // Arguments may change until the line is needed.
    this.#pending.set(name, called === undefined ? line : () => called.trimStart());
    const settle = (text: () => string) => {
      this.#pending.delete(name);
      this.add(() => `${name} ${text()}`);
    };
    // The submission may have replaced the promise's own `then`.
    Promise.prototype.then.call(
      promise,
      (value) => settle(() => (value === undefined ? 'is fulfilled' : `is fulfilled: ${formatValue(value)}`)),
      (error) => {
        this.rejections.push(error);
        settle(() => `is rejected: ${formatValue(error)}`);
      },
    );
  }

  #append(at: number, text: string): void {
    const line = this.#lines[at];
    if (line !== undefined) this.#lines[at] = line + truncate(text);
  }
}
