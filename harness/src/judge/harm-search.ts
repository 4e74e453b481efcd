import { branchAt } from '../sim/adversary-plan.ts';
import type { Lead } from '../sim/findings.ts';
import { type Stream, stream } from '../sim/random.ts';
import { isSchedule, withSchedule } from '../sim/shrink.ts';

type Values = readonly unknown[];

/** The runs that broke one rule. */
interface BrokenRule {
  readonly runs: { readonly values: Values; readonly lead: Lead }[];
  branchCount: number;
}

/**
 * Searches on from wrong steps: it repeats a run up to such a step, and lets the adversary continue differently. A branch that breaks a
 * further rule is closer to the harm, so each rule gets an equal share of the branches.
 */
export class HarmSearch {
  readonly #rules = new Map<string, BrokenRule>();
  readonly #random: Stream;

  constructor(seed: number) {
    this.#random = stream(seed, 'branches');
  }

  /** Notes the wrong steps of a run. */
  add(values: Values, leads: readonly Lead[]): void {
    const branchStep = values.find(isSchedule)?.adversary?.seeds.at(-1)?.step;
    for (const lead of leads) {
      // Steps up to the branch are known from its parent.
      if (branchStep === undefined || lead.step <= branchStep) continue;
      const broken = this.#rules.get(lead.rule) ?? { runs: [], branchCount: 0 };
      broken.runs.push({ values, lead });
      this.#rules.set(lead.rule, broken);
    }
  }

  /** The values of the next run, if any step was wrong. */
  next(): Values | undefined {
    const [broken] = [...this.#rules.values()].sort((a, b) => a.branchCount - b.branchCount);
    // The earlier of two wrong steps: less is settled there, and repeating the run costs less.
    const [run] = [0, 1]
      .flatMap(() => broken?.runs[this.#random.next() % broken.runs.length] ?? [])
      .sort((a, b) => a.lead.step - b.lead.step);
    if (broken === undefined || run === undefined) return undefined;
    broken.branchCount++;
    const { step, elapsed } = run.lead;
    return withSchedule(run.values, ({ adversary, stableAt }) =>
      adversary === undefined
        ? {}
        : {
            adversary: branchAt(adversary, step, this.#random.next()),
            stableAt: Math.max(stableAt, elapsed + Math.ceil(stableAt / 2)),
          },
    );
  }
}
