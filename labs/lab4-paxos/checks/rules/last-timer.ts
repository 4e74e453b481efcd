import type { Mistake, ObservedStep } from 'harness/author';

/** Where to look in the code if a node retries too early. */
export type LastTimer = Pick<Mistake, 'cause' | 'effect'>;

/** Returns the last effect on a timer of the node itself or, if such a timer fired later, the step in which it did. */
export function lastTimer(step: ObservedStep, before: LastTimer): LastTimer {
  const { event, effects } = step;
  const effect = effects.findLastIndex(
    (one) => (one.type === 'setTimer' || one.type === 'cancelTimer') && isOwnTimer(one.name),
  );
  if (effect >= 0) return { cause: step, effect };
  const hasNone = event.type === 'start' || (event.type === 'timer' && isOwnTimer(event.name));
  return hasNone ? { cause: step } : before;
}

/** The other one belongs to the election. */
export function isOwnTimer(timer: string): boolean {
  return timer !== 'timeout';
}
