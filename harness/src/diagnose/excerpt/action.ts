/**
 * Chooses the condition to quote for an effect that should not have happened.
 *
 * If the broken rule names earlier steps, it is the condition that read what they wrote, above all if that has been undone since.
 * Otherwise it is the last one in the function that made the effect. Without such a condition, the effect's own line is quoted.
 */
import type { RecordedRun } from '../graph/record.ts';
import type { Evaluation } from '../graph/recorder.ts';
import { isInside } from '../sites.ts';
import { decisionsOf, encloses, guardOf } from './conditions.ts';
import { readsNamedWrite, stateBehind } from './state-reads.ts';
import { stackOf } from './trail.ts';

interface Action {
  readonly at: Evaluation;
  /** `sent`: no condition is known to matter. */
  readonly kind: 'action' | 'sent';
  readonly guard: Evaluation | undefined;
}

/** `hasOtherLine`: the effect contradicts that of another line. */
export function atAction(action: Evaluation, run: RecordedRun, hasOtherLine = false): Action {
  const guard = decisionsOf(action, run).find((test) => encloses(test, action));
  const sent: Action = { at: action, kind: 'sent', guard };
  // If two lines contradict each other, either can be the mistake.
  if (hasOtherLine) return sent;
  const tests = stackOf(action).flatMap((at) => decisionsOf(at, run).map((test) => ({ at, guard: test })));
  const related =
    tests.find((test) => stateBehind(test.guard, run).some(({ isUndoing }) => isUndoing)) ??
    tests.find((test) => readsNamedWrite(test.guard, run));
  if (related !== undefined) return { ...related, kind: 'action' };
  // A callback belongs to the function around it.
  const at = stackOf(action).find((one) => isInside(action.site.node, one.site.node) && guardOf(one, run));
  return at === undefined ? sent : { at, kind: 'action', guard: guardOf(at, run) };
}
