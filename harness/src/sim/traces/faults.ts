/** Which faults were in force at a step. */
import { type Cut, cutLinks, mapNodes } from '../network/cut-links.ts';
import type { NetworkChange } from '../network/network-change.ts';
import type { Trace, TraceEffect, TraceStep } from './trace.ts';

export function beginsCut({ event }: TraceStep): boolean {
  return event.type === 'network' && !event.isOver && isCut(event.change);
}

/** The step that cut the link on which a message of `sender` was lost, if the trace has it. */
export function cutBehind(
  effect: TraceEffect,
  sender: TraceStep,
  { nodes, steps }: Trace,
): TraceStep | undefined {
  if (effect.type !== 'send' || effect.fate !== 'cut') return undefined;
  const ended: string[] = [];
  for (const step of steps.toReversed()) {
    if (step.step > sender.step || step.event.type !== 'network') continue;
    const { change, isOver } = step.event;
    if (change.type === 'heal' || change.type === 'stable') break;
    if (!isCut(change)) continue;
    const links = cutLinks(
      mapNodes(change, (id) => nodes.indexOf(id)),
      nodes.length,
    );
    const key = JSON.stringify(change);
    if (isOver) ended.push(key);
    else if (ended.includes(key)) ended.splice(ended.indexOf(key), 1);
    else if (links.some(([from, to]) => nodes[from] === sender.node && nodes[to] === effect.to)) return step;
  }
  return undefined;
}

/** Notes in each step of `part` which nodes are down after it, because `part` may lack the crashes and starts of the `whole` run. */
export function withDownNodes(part: Trace, whole: Trace): Trace {
  const turns = whole.steps.filter(({ event }) => event.type === 'crash' || event.type === 'start');
  const startTimes = new Map(whole.steps.toReversed().map(({ node, time }) => [node, time]));
  const isDown = (node: number, { step, time }: TraceStep): boolean => {
    const last = turns.findLast((one) => one.node === node && one.step <= step);
    // Nodes that start at the same time count as starting together.
    return last === undefined
      ? time < (startTimes.get(node) ?? Number.POSITIVE_INFINITY)
      : last.event.type === 'crash';
  };
  const steps = part.steps.map((one) => ({ ...one, down: whole.nodes.filter((node) => isDown(node, one)) }));
  return { ...part, steps };
}

function isCut(change: NetworkChange): change is Cut {
  return ['partition', 'cut', 'isolate', 'bridge', 'ring'].includes(change.type);
}
