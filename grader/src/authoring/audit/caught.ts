import type { Outcome } from 'harness/runtime';
import type { ExpectedCheck } from '../../course/catalogue.ts';

/** The check that shows a mutant. */
export interface Caught {
  readonly check: ExpectedCheck;
  readonly outcome: Outcome;
  /** The length of the counterexample: steps of the simulated run, or lines. */
  readonly steps: number;
}

/** Describes the failure of `outcome`, or else its wrong step. */
export function describeCatch(check: ExpectedCheck, outcome: Outcome): Caught {
  const failure = outcome.failure ?? outcome.wrongSteps?.[0];
  return { check, outcome, steps: failure?.run?.trace?.steps.length ?? failure?.counterexample.length ?? 0 };
}
