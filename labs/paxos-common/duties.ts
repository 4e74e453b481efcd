import type { Mistake, ObservedStep, Rule } from 'harness/author';

/** Something that a node must do because of a step, though not in the same handler. It is reported as this mistake if it doesn't. */
export interface Duty extends Mistake {
  /** Whether this step of the node fulfills the duty or makes it pointless. */
  isEndedBy(step: ObservedStep): boolean;
}

export interface OpenDuty {
  readonly mistake: Mistake;
  readonly isEndedBy: Duty['isEndedBy'];
  readonly cause: ObservedStep;
  /** For a deadline that doesn't count all the time since `cause`, in ms. */
  waited: number;
}

/** The open duties of one node, at most one for each rule. */
export type OpenDuties = Map<object, OpenDuty>;

/**
 * Creates a lab's `inTime`. It takes a function that returns the duty that a step creates, if any, and returns the `check` of a
 * rule. `overdue` returns the mistake once a duty has missed its deadline.
 */
export function withDeadline<H>(
  dutiesOf: (step: ObservedStep, history: H) => OpenDuties,
  overdue: (open: OpenDuty, step: ObservedStep, history: H) => Mistake | undefined,
): (dutyOf: (step: ObservedStep, history: H) => Duty | undefined) => Rule<H>['check'] {
  return (dutyOf) => (step, history) => {
    const duties = dutiesOf(step, history);
    const open = duties.size === 0 ? undefined : duties.get(dutyOf);
    if (open !== undefined) {
      const missed = overdue(open, step, history);
      if (missed === undefined && !open.isEndedBy(step)) return undefined;
      duties.delete(dutyOf);
      if (missed !== undefined) return missed;
    }
    const duty = dutyOf(step, history);
    if (duty === undefined) return undefined;
    const { isEndedBy, ...mistake } = duty;
    duties.set(dutyOf, { mistake, isEndedBy, cause: step, waited: 0 });
    return undefined;
  };
}
