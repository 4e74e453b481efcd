import type { InspectableNode } from '../../src/explore/worlds/setup.ts';
import { EffectRecorder } from '../../src/node/effect-recorder.ts';
import type { Env, Message, NodeId } from '../../src/node/node.ts';
import { encodeState } from '../../src/node/state/encode.ts';

interface World {
  /** By node: the messages that it got. */
  readonly received: readonly (readonly Sent[])[];
  /** The encoded nodes. */
  readonly keys: readonly string[];
  /** All messages ever sent, by encoding. */
  readonly sent: ReadonlyMap<string, Sent>;
}
interface Sent {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
}

/**
 * A simple explorer to compare with. It rebuilds the node, runs the handler and encodes the node at each delivery. The network
 * is unordered and duplicates messages. Returns the number of distinct worlds.
 */
export function exploreNaively(
  count: number,
  make: (env: Env) => InspectableNode,
  maxWorlds: number,
): number {
  const ids = Array.from({ length: count }, (_, id) => id);
  const recorders = ids.map(
    (id) => new EffectRecorder({ id, nodes: ids, now: () => 0, random: () => 0.5, stored: () => undefined }),
  );
  const constants = new Set<object>(recorders.flatMap(({ env }) => [env, env.storage, env.nodes]));
  const sendsOf = (node: NodeId, handler: () => void): Sent[] =>
    recorders[node]!.invoke(handler).flatMap((effect) =>
      effect.type === 'send' ? [{ from: node, to: effect.to, message: effect.message }] : [],
    );
  const after = (sent: World['sent'], sends: readonly Sent[]): Map<string, Sent> => {
    const all = new Map(sent);
    for (const one of sends) all.set(encodeState(one, constants), one);
    return all;
  };
  const nodes = recorders.map(({ env }) => make(env));
  const started = ids.flatMap((id) => sendsOf(id, () => nodes[id]!.onStart?.()));
  const start: World = {
    received: nodes.map(() => []),
    keys: nodes.map((node) => encodeState(node, constants, { order: 'sorted' })),
    sent: after(new Map(), started),
  };
  const keyOf = ({ keys, sent }: World) => `${keys.join('|')}|${[...sent.keys()].sort().join('|')}`;
  const seen = new Set([keyOf(start)]);
  const queue = [start];
  for (let at = 0; at < queue.length; at++) {
    const world = queue[at]!;
    for (const { from, to, message } of world.sent.values()) {
      const node = make(recorders[to]!.env);
      sendsOf(to, () => node.onStart?.());
      for (const one of world.received[to]!) sendsOf(to, () => node.onMessage?.(one.from, one.message));
      const sends = sendsOf(to, () => node.onMessage?.(from, message));
      const key = encodeState(node, constants, { order: 'sorted' });
      if (key === world.keys[to] && sends.length === 0) continue;
      const next: World = {
        received: world.received.with(to, [...world.received[to]!, { from, to, message }]),
        keys: world.keys.with(to, key),
        sent: after(world.sent, sends),
      };
      const text = keyOf(next);
      if (seen.has(text)) continue;
      seen.add(text);
      queue.push(next);
      if (seen.size === maxWorlds) return seen.size;
    }
  }
  return seen.size;
}
