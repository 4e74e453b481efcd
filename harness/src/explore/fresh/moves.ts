import type { NodeId } from '../../node/node.ts';
import type { NetworkKind } from '../networks/network.ts';
import { type Bounds, CRASH, DROP, FIRST_EVENT, TIMER } from '../worlds/event-budget.ts';
import { keyOfEvent, type Model } from '../worlds/model.ts';
import { isUp, type NodeState, nextTimers } from '../worlds/node-state.ts';
import type { Event, Step } from '../worlds/step.ts';
import type { SentEnvelope, World } from '../worlds/world.ts';

/** Something that can happen next. Unlike a step, it doesn't say what the node will do. */
export interface Move {
  readonly node: NodeId;
  readonly event: Event;
  /** The node crashes after so many effects, if its handler asks for more. */
  readonly crashAfter?: number | undefined;
}

export function moveOf({ node, event, effects, undone }: Step): Move {
  return { node, event, crashAfter: undone === undefined ? undefined : effects.length };
}

/** Whether a message stays in flight after it was delivered. */
export function keepsDelivered(network: NetworkKind): boolean {
  return network.kind === 'unordered' && network.duplicates;
}

export function canCrash({ crashing, maxCrashes }: Bounds, { counts }: World, node: NodeId): boolean {
  return crashing.includes(node) && (counts[CRASH] as number) < maxCrashes;
}

/** Lists the moves that the bounds allow in a world, by the key of their event. No code of a node runs. */
export function possibleMoves(model: Model, bounds: Bounds, world: World): ReadonlyMap<string, Move> {
  const { network } = model;
  const moves = new Map<string, Move>();
  const add = (move: Move, key = keyOfEvent(model, move.node, move.event)): void => void moves.set(key, move);
  const isBelow = (kind: number, max = 0): boolean => (world.counts[kind] as number) < max;
  const isRunning = (node: NodeId): boolean => isUp(world.nodes[node] as NodeState);

  const canDrop = network.loses === true && !keepsDelivered(network) && isBelow(DROP, bounds.maxDrops);
  for (const { from, to, message, key } of nextMessages(network, world.inFlight)) {
    const isLinked = bounds.links(from, to);
    if (isLinked && isRunning(to)) add({ node: to, event: { type: 'deliver', from, message } }, key);
    if (canDrop && (isLinked || network.kind === 'unordered'))
      add({ node: to, event: { type: 'drop', from, message } });
  }
  world.nodes.forEach(({ timers }, node) => {
    if (isBelow(TIMER, bounds.maxTimers))
      for (const { name } of nextTimers(timers)) add({ node, event: { type: 'timer', name } });
    if (isRunning(node) && canCrash(bounds, world, node)) add({ node, event: { type: 'crash' } });
    if (!isRunning(node) && bounds.restarts) add({ node, event: { type: 'start', again: true } });
  });
  model.scenario.forEach(({ node }, i) => {
    if (isRunning(node) && isBelow(FIRST_EVENT + i, bounds.maxEvents[i]))
      add({ node, event: model.events[i] as Event });
  });
  return moves;
}

/** On an ordered network, only the first message of each channel can arrive. */
function nextMessages({ kind }: NetworkKind, inFlight: readonly SentEnvelope[]): readonly SentEnvelope[] {
  if (kind === 'unordered') return inFlight;
  return inFlight.filter(
    (one) => one === inFlight.find(({ from, to }) => from === one.from && to === one.to),
  );
}
