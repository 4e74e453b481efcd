import fc, { type Arbitrary } from 'fast-check';
import { PLAIN } from '../checks/current-run.ts';
import type { Failure } from '../run/failure.ts';
import type { Runs } from './runs.ts';
import {
  Budget,
  type FailedRun,
  findFailure,
  inputOf,
  lastStepOf,
  type Run,
  requirementOf,
} from './shrink-failure.ts';

/** The limits for shrinking the values of a property. */
const MAX_WORK = { runs: 200, steps: 30_000 };

/** Where the failing values come from: the `path` of a sample with this `seed`, or the only one of `examples`. */
type Origin = Pick<fc.Parameters<[unknown[]]>, 'seed' | 'path' | 'examples'>;

/** Finds smaller values with which a property fails. Afterwards, the console has the output of their run. */
export async function shrinkValues(
  runs: Runs,
  first: FailedRun,
  arbitrary: Arbitrary<unknown[]>,
  origin: Origin,
): Promise<FailedRun> {
  // Each try could use up the whole budget of a handler.
  if (first.failure.cause === 'loop' || first.failure.isLoop === true) return first;
  const budget = new Budget(MAX_WORK);
  const paidRun: Run = (...args) => budget.pay(() => runs.repeat(...args));
  let smallest = first;
  let output = runs.subject.console.take();
  const failureWith = async (values: readonly unknown[]): Promise<Failure | undefined> => {
    const input = inputOf(values, first.failure);
    if (smallest.failure.run === undefined) return findFailure(paidRun, input, PLAIN);
    const trial = { tracing: 'off', isTrial: true, lastStep: lastStepOf(smallest.failure) } as const;
    // A trial keeps no log, so a failure is repeated.
    return (await findFailure(paidRun, input, trial)) && findFailure(runs.repeat, input);
  };
  let isFirst = true;
  const holds = fc.asyncProperty(arbitrary, async (values) => {
    if (isFirst) {
      isFirst = false;
      return false;
    }
    const failure = budget.isSpent ? undefined : await failureWith(values);
    if (failure === undefined || isOtherBug(first.failure, failure)) return true;
    smallest = { values, failure };
    output = runs.subject.console.take();
    return false;
  });
  await fc.check(holds, { ...origin, numRuns: 1 });
  runs.subject.console.restore(output);
  return smallest;
}

/** Points depend on the kind, the guarantee and the requirement, so shrinking must keep them. */
function isOtherBug(first: Failure, other: Failure): boolean {
  if (other.cause === 'loop') return true;
  if (inputOf([], first).stopAtViolation)
    return first.run?.firstViolation?.requirement !== other.run?.firstViolation?.requirement;
  return (
    first.kind !== other.kind ||
    first.guarantee?.part !== other.guarantee?.part ||
    first.guarantee?.id !== other.guarantee?.id ||
    requirementOf(first) !== requirementOf(other)
  );
}
