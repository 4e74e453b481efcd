import type { Mistake, NodeId, ObservedStep, Rule } from 'harness/author';
import { NO_PROGRESS } from '../guarantees.ts';
import type { RunHistory } from './history.ts';

/** A step that a node has not taken yet. */
export interface Debt extends Mistake {
  /** Asked at each later step of the node: whether it takes the step now, or no longer has to. */
  readonly isSettled: () => boolean;
}

/** A step that a replica must take, though not in the same handler. */
export interface Duty extends Omit<Rule<RunHistory>, 'check' | 'explains'> {
  check(step: ObservedStep, history: RunHistory): Debt | undefined;
}

/** The handout allows one `ms`. The rest is for drifting clocks and pauses. */
const MAX_DELAY = 3;

/** The rule for one run that a node settles each debt in time. It follows one debt of each node at a time. */
export function ruleOf(duty: Duty, ms: number): Rule<RunHistory> {
  const open = new Map<NodeId, { readonly debt: Debt; readonly step: ObservedStep; waited: number }>();
  return {
    ...duty,
    explains: NO_PROGRESS,
    check(step, history) {
      const owed = open.size === 0 ? undefined : open.get(step.node);
      if (owed === undefined || step.event.type === 'start' || owed.debt.isSettled()) {
        const debt = duty.check(step, history);
        if (debt !== undefined) open.set(step.node, { debt, step, waited: 0 });
        else if (owed !== undefined) open.delete(step.node);
        return undefined;
      }
      // A longer gap between two steps may be a pause.
      owed.waited += Math.min(step.time - history.now.node.lastStepTime, ms);
      if (owed.waited < MAX_DELAY * ms) return undefined;
      open.delete(step.node);
      const { isSettled: _, text, handlers, ...rest } = owed.debt;
      return {
        cause: owed.step,
        liveness: true,
        background: [...history.background],
        ...rest,
        handlers: [...handlers, handlerOf(owed.step)],
        text: `${text} (due since ${owed.step.time} ms)`,
      };
    },
  };
}

export function handlerOf({ event: { type } }: ObservedStep): string {
  if (type === 'start') return 'Replica.onStart';
  if (type === 'timer') return 'Replica.onTimer';
  if (type === 'request') return 'Replica.onRequest';
  return type === 'scenario' ? 'Replica.onTrust' : 'Replica.onMessage';
}
