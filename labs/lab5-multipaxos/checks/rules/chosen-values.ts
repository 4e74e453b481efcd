import type { Effect, NodeId, ObservedStep, Witness } from 'harness/author';
import { formatRequest } from '../../../bank-common/format-order.ts';
import { isSameValue, isValue } from '../../../bank-common/values.ts';
import { quorumOf, type Value } from '../interface.ts';

interface Tally {
  readonly rnd: number;
  readonly val: Value;
  readonly voters: Map<NodeId, Witness>;
}

/** Counts the learns that a fixed set of replicas send, to find a slot with two chosen values. */
export class ChosenValues {
  private readonly replicas: readonly NodeId[];
  private readonly tallies = new Map<number, Tally[]>();
  private readonly unsynced = new Set<NodeId>();

  constructor(replicas: readonly NodeId[]) {
    this.replicas = replicas;
  }

  /** Describes the two values, if this effect chooses a second one. */
  add(
    step: ObservedStep,
    effect: Effect,
  ): { readonly text: string; readonly votes: readonly Witness[] } | undefined {
    const { node } = step;
    if (effect.type === 'put') this.unsynced.add(node);
    else if (effect.type === 'sync') this.unsynced.delete(node);
    if (effect.type !== 'send' || effect.message.type !== 'learn') return undefined;
    const { from, slot, rnd, val } = effect.message;
    if (from !== node || !this.replicas.includes(node)) return undefined;
    if (typeof slot !== 'number' || typeof rnd !== 'number' || !isValue(val)) return undefined;
    // A leader may sync its own vote later, before it counts it.
    if (effect.to === node && this.unsynced.has(node)) return undefined;
    const tallies = this.tallies.get(slot) ?? [];
    this.tallies.set(slot, tallies);
    let tally = tallies.find((one) => one.rnd === rnd && isSameValue(one.val, val));
    if (tally === undefined) {
      tally = { rnd, val, voters: new Map() };
      tallies.push(tally);
    }
    const quorum = quorumOf(this.replicas.length);
    if (!tally.voters.has(node)) tally.voters.set(node, { step, effect });
    if (tally.voters.size !== quorum) return undefined;
    const other = tallies.find((one) => one.voters.size >= quorum && !isSameValue(one.val, val));
    if (other === undefined) return undefined;
    const text = `two values are chosen for slot ${slot}: ${formatRequest(other.val)} in round ${other.rnd}, and ${formatRequest(val)} in round ${rnd}`;
    return { text, votes: [...[...other.voters.values()].slice(0, quorum), ...tally.voters.values()] };
  }
}
