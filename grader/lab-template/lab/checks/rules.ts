/** Rules name the step that caused a failure. They must hold for every design that the handout allows. */
import {
  formatValue,
  type Monitor,
  type NodeId,
  type ObservedStep,
  type Rule,
  ruleMonitor,
  type Value,
} from 'harness/author';
import { INTEGRITY } from '../guarantees.ts';

/** The texts that each node has delivered. */
type History = Map<NodeId, readonly Value[]>;

const deliversOnce: Rule<History> = {
  id: 'delivers-once',
  requirement: '@N@.2',
  explains: [INTEGRITY.id],
  hint: 'Remember which texts the node has delivered.',
  check(step, history) {
    const repeated = deliveredIn(step).find((text) => history.get(step.node)?.includes(text));
    if (repeated === undefined) return undefined;
    return { text: `delivered ${formatValue(repeated)} again`, handlers: ['BroadcastNode.onMessage'] };
  },
};

export function broadcastRules(): Monitor {
  return ruleMonitor<History>(new Map(), record, [deliversOnce]);
}

function record(history: History, step: ObservedStep): void {
  history.set(step.node, [...(history.get(step.node) ?? []), ...deliveredIn(step)]);
}

function deliveredIn({ effects }: ObservedStep): Value[] {
  return effects.flatMap((effect) =>
    effect.type === 'emit' && effect.indication.type === 'deliver' ? [effect.indication.text] : [],
  );
}
