/** Lends the search for harm and the shrinking of checks to the planting of bugs. */
import type { Pursuit } from '../diagnose/questions/harm.ts';
import { searchForHarm } from './run-property.ts';
import { Runs, type Usage } from './runs.ts';
import { shrink } from './shrink-failure.ts';

const unused = (): Usage => ({ runs: 0, steps: 0, worlds: 0 });

export function pursuitWith(seed: number): Pursuit {
  return {
    search: (check, subject, maxSteps) =>
      searchForHarm(check, new Runs(check, subject, unused()), seed, maxSteps),
    shrink: async (check, subject, { values, failure }) => {
      const whole = { values, lost: [], stopAtViolation: false };
      return (await shrink(new Runs(check, subject, unused()).repeat, whole, failure.isLossy === true)).input;
    },
  };
}
