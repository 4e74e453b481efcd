/** A restart needs only what a node has synced. So a copy of the node can restart beside a run, which doesn't notice it. */
import type { NodeHandlers } from '../../node/handlers.ts';
import type { Env, Message, NodeId, Value } from '../../node/node.ts';
import { Simulation } from '../../sim/engine/simulation.ts';
import { STABLE } from '../../sim/faults/schedule.ts';
import type { ObservedStep } from '../../sim/monitors/monitor.ts';
import { currentRun } from '../current-run.ts';

/** What a crash of a node would leave, at one moment of a run. */
export interface Disk {
  readonly node: NodeId;
  /** All nodes of the run. */
  readonly ids: readonly NodeId[];
  readonly values: ReadonlyMap<string, Value>;
  /** Virtual time in ms. */
  readonly time: number;
}

/** A node that runs alone. Only its messages to itself arrive, after 1 ms. */
export interface Copy {
  /** Its messages of these types so far, in order. */
  sent(...types: readonly string[]): readonly Message[];
  /** Likewise its indications. */
  emitted(...types: readonly string[]): readonly Message[];
  deliver(from: NodeId, message: Message): void;
  request(client: NodeId, request: Message): void;
  /** Runs until `isDone`, for at most `ms`. Each message to another node gets the reply that `answer` returns, at once. */
  runUntil(
    isDone: () => boolean,
    ms: number,
    answer?: (to: NodeId, message: Message) => Message | undefined,
  ): void;
}

/** How many ms a copy runs before it is looked at again. */
const PAUSE = { busy: 2, idle: 25 };

/** Starts a new copy from a disk. `make` creates it, like the option `node` of `simulate`. */
export function restartCopy<S>(
  { node, ids, values, time }: Disk,
  make: (student: S, env: Env) => object,
): Copy {
  const sent: Message[] = [];
  const unanswered: { readonly to: NodeId; readonly message: Message }[] = [];
  const step = ({ effects }: ObservedStep): undefined => {
    for (const effect of effects) {
      if (effect.type !== 'send') continue;
      sent.push(effect.message);
      if (effect.to !== node) unanswered.push(effect);
    }
  };
  const simulation = new Simulation({
    nodes: ids,
    make: (env) => make(currentRun().makeSubmission() as S, env) as NodeHandlers,
    seed: 0,
    conditions: { ...STABLE, delay: { min: 1, max: 1, shape: 'even' } },
    monitors: [{ step }],
  });
  const store = simulation.store(node);
  for (const [key, value] of values) store.put(key, value);
  store.sync();
  simulation.runUntil(time);
  simulation.start(node);
  return {
    sent: (...types) => sent.filter(({ type }) => types.includes(type)),
    emitted: (...types) => simulation.indications(node).filter(({ type }) => types.includes(type)),
    deliver: (from, message) => simulation.deliver(from, node, message),
    request: (client, request) => simulation.request(client, node, request),
    runUntil(isDone, ms, answer) {
      const end = simulation.time + ms;
      while (simulation.time < end && !isDone()) {
        const pause = unanswered.length > 0 || simulation.inFlight > 0 ? PAUSE.busy : PAUSE.idle;
        for (const { to, message } of unanswered.splice(0)) {
          const reply = answer?.(to, message);
          if (reply !== undefined) simulation.deliver(to, node, reply);
        }
        simulation.runUntil(Math.min(end, simulation.time + pause));
      }
    },
  };
}
