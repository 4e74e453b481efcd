import { branchAt } from '../sim/faults/adversary-plan.ts';
import type { Reign, Reigns } from '../sim/faults/reigns.ts';
import { withSchedule } from '../sim/faults/shrink.ts';
import type { Lead } from '../sim/findings.ts';
import { type Stream, stream } from '../sim/random/random.ts';

type Values = readonly unknown[];

/** Returns the values of a run that is the same up to a wrong step, and goes on differently. */
type Brancher = (values: Values, lead: Lead, seed: number) => Values;

/** A run to try. Its steps up to `knownSteps` are those of an earlier run. */
export interface Candidate {
  readonly values: Values;
  readonly knownSteps: number;
}

export const branchAdversary: Brancher = (values, { step, elapsed }, seed) =>
  withSchedule(values, ({ adversary, stableAt }) => ({
    ...(adversary && { adversary: branchAt(adversary, step, seed) }),
    stableAt: Math.max(stableAt, elapsed + Math.ceil(stableAt / 2)),
  }));

/** `at` is the position of the reigns among the values. */
export function branchReigns(reigns: Reigns, at: number): Brancher {
  return (values, { reign }, seed) =>
    values.with(at, reigns.branchAt(values[at] as readonly Reign[], Math.max(0, reign), seed));
}

/** The runs that broke one rule. */
interface BrokenRule {
  readonly runs: { readonly values: Values; readonly lead: Lead }[];
  branchCount: number;
}

/**
 * Searches on from wrong steps: it repeats a run up to such a step, and continues differently. A branch that breaks a further rule is closer
 * to the harm, so each rule gets an equal share of the branches.
 */
export class HarmSearch {
  readonly #rules = new Map<string, BrokenRule>();
  readonly #random: Stream;
  readonly #branch: Brancher;

  constructor(seed: number, branch: Brancher) {
    this.#random = stream(seed, 'branches');
    this.#branch = branch;
  }

  /** Notes the wrong steps of a run. */
  add({ values, knownSteps }: Candidate, leads: readonly Lead[]): void {
    for (const lead of leads.filter(({ step }) => step > knownSteps)) {
      const broken = this.#rules.get(lead.rule) ?? { runs: [], branchCount: 0 };
      broken.runs.push({ values, lead });
      this.#rules.set(lead.rule, broken);
    }
  }

  /** The next run, if any step was wrong. */
  next(): Candidate | undefined {
    const [broken] = [...this.#rules.values()].sort((a, b) => a.branchCount - b.branchCount);
    // The earlier of two wrong steps: less is settled there, and repeating the run costs less.
    const [run] = [0, 1]
      .flatMap(() => broken?.runs[this.#random.next() % broken.runs.length] ?? [])
      .sort((a, b) => a.lead.step - b.lead.step);
    if (broken === undefined || run === undefined) return undefined;
    broken.branchCount++;
    return { values: this.#branch(run.values, run.lead, this.#random.next()), knownSteps: run.lead.step };
  }
}
