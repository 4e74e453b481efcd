import type { ObservedStep, Rule } from 'harness/author';
import type { Duty, History } from './history.ts';

/** Creates the `check` of a rule that gives a node `ms` to act. `dutyOf` returns the duty that a step creates, if any. */
export function inTime(
  dutyOf: (step: ObservedStep, history: History) => Duty | undefined,
): Rule<History>['check'] {
  return (step, history) => {
    const { duties } = history.of(step.node);
    const open = duties.get(dutyOf);
    if (open !== undefined && step.time - open.cause.time > history.setting.ms) {
      duties.delete(dutyOf);
      return { cause: open.cause, ...open.duty.mistake };
    }
    if (open === undefined || open.duty.isEndedBy(step)) {
      const duty = dutyOf(step, history);
      if (duty !== undefined) duties.set(dutyOf, { duty, cause: step });
    }
    return undefined;
  };
}
