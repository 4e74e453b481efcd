import type { Monitor, ObservedStep } from './monitor.ts';

/** Something that a requirement is about, such as a log that is cut. Runs that never reach it can't show a bug in the code for it. */
export interface Situation {
  readonly requirement: string;
  readonly title: string;
  /** Sees each step of one run, before the monitors do. */
  isReachedBy(step: ObservedStep): boolean;
}

/** Whether runs reached a situation, or how many did. */
export interface SituationCount {
  readonly requirement: string;
  readonly title: string;
  readonly count: number;
}

/** Notes which situations one run reaches. */
export class SituationWatch implements Monitor {
  readonly #situations: readonly Situation[];
  readonly #reached = new Set<Situation>();

  constructor(situations: readonly Situation[]) {
    this.#situations = situations;
  }

  step(step: ObservedStep): undefined {
    for (const one of this.#situations)
      if (!this.#reached.has(one) && one.isReachedBy(step)) this.#reached.add(one);
    return undefined;
  }

  get counts(): readonly SituationCount[] {
    return this.#situations.map((one) => ({
      requirement: one.requirement,
      title: one.title,
      count: Number(this.#reached.has(one)),
    }));
  }
}

/** Adds up the counts of each situation. */
export function sumSituations(counts: readonly SituationCount[]): readonly SituationCount[] {
  const sums = new Map<string, SituationCount>();
  for (const one of counts)
    sums.set(one.title, { ...one, count: one.count + (sums.get(one.title)?.count ?? 0) });
  return [...sums.values()];
}
