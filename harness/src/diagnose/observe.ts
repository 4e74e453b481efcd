import fc from 'fast-check';
import type { Body } from '../checks/lab-test.ts';
import { callNumber } from '../node/counter.ts';
import type { Subject, SubjectBody } from '../run/subject.ts';
import type { FailedCheck } from './records.ts';
import type { Sites } from './sites.ts';
import type { Load, Trial, Trials } from './trials.ts';
import type { Values } from './vocabulary.ts';

/** A run of the unchanged submission. */
export interface Observed extends Trial {
  readonly check: string;
  readonly body: SubjectBody;
  /** What its property drew. */
  readonly values: readonly unknown[];
  /** By site: in how many calls it ran. */
  readonly hits: Int32Array;
}

export const MAX_VALUES = 400;
/** For a survey: the runs of each check, and the most work for one. After the `total`, no further check begins. */
const SURVEY = { runs: 2, cost: 1500, total: Number.POSITIVE_INFINITY };

/** Repeats runs with a bundle that notes which sites run, and their values. */
export class Observer {
  readonly #trials: Trials;
  readonly #bodies: ReadonlyMap<string, Body<unknown>>;
  readonly #subject: Subject;
  readonly #hits: Int32Array;
  readonly #lastCalls: Int32Array;
  #values: unknown[][] = [];

  constructor(sites: Sites, trials: Trials, load: Load, bodies: ReadonlyMap<string, Body<unknown>>) {
    this.#trials = trials;
    this.#bodies = bodies;
    this.#hits = new Int32Array(sites.all.length);
    this.#lastCalls = new Int32Array(sites.all.length);
    const counter = { ...trials.counter, see: this.#see };
    const code = sites.wrapped(({ id, isStatement, isEntry, locals, parent }) => {
      if (!isStatement) return [`${sites.counter}.see(${id},`, ')'];
      if (!isEntry) return [`${sites.counter}.see(${id});`, ''];
      const self = sites.textOf(parent).includes('super(') ? [] : ['this:this'];
      return [`${sites.counter}.see(${id},{${[...self, ...locals]}});`, ''];
    });
    this.#subject = load(code, counter)();
  }

  readonly #see = (id: number, value: unknown): unknown => {
    const call = callNumber();
    if (this.#lastCalls[id] !== call) this.#hits[id] = (this.#hits[id] ?? 0) + 1;
    this.#lastCalls[id] = call;
    this.#values[id] ??= [];
    if (this.#values[id].length < MAX_VALUES) this.#values[id].push(value);
    return value;
  };

  /** Makes a few runs of each check. `values` are by site; one that didn't run has none. */
  async survey(
    checks: readonly FailedCheck[],
    seed: number,
    effort: Partial<typeof SURVEY> = {},
  ): Promise<{ values: Values; runs: readonly Observed[] }> {
    const { runs: count, cost, total } = { ...SURVEY, ...effort };
    const values: unknown[][] = [];
    const runs: Observed[] = [];
    this.#values = values;
    const end = this.#trials.spent + total;
    for (const check of checks) {
      if (this.#trials.spent > end) break;
      for (const run of this.#runsOf(check, seed, count)) {
        this.#hits.fill(0);
        const trial = await this.#trials.run(this.#subject, run.body, cost);
        runs.push({
          ...trial,
          check: check.id,
          ...run,
          hits: this.#hits.slice(),
        });
      }
    }
    return { values, runs };
  }

  /** Messages that shrinking removed stay in these runs: correct code may need them. */
  *#runsOf(
    { id, replay, seed }: FailedCheck,
    defaultSeed: number,
    count: number,
  ): Generator<Pick<Observed, 'body' | 'values'>> {
    const body = this.#bodies.get(id);
    if (typeof body === 'function') yield { body, values: [] };
    if (typeof body !== 'object' || body.kind === 'exploration') return;
    for (const values of [replay?.values, replay?.drawn])
      if (values !== undefined) yield { values, body: (student) => body.run(student, ...values) };
    const options = { seed: seed ?? defaultSeed, numRuns: Math.min(count, body.runs) };
    const samples = body.fixedValues?.slice(0, count) ?? fc.sample(fc.tuple(...body.arbitraries), options);
    for (const values of samples) yield { values, body: (student) => body.run(student, ...values) };
  }
}
