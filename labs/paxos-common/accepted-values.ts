import {
  agreement as agreementOn,
  type Collection,
  type Invariant,
  invariantOf,
  type WorldView,
} from 'harness/author';
import { quorumOf } from './quorum.ts';

const ACCEPTED = 'accepted';

export interface Acceptance {
  readonly slot: string;
  readonly rnd: string;
  readonly val: string;
  readonly acceptor: string;
}

/** Each acceptance so far, read from the learns that acceptors send. Lab 4 has one slot, 1. */
export const accepted: Collection<Acceptance> = {
  name: ACCEPTED,
  itemsOf: ({ effects }) =>
    effects.flatMap((effect) => {
      if (effect.type !== 'send' || effect.message.type !== 'learn') return [];
      const { from, slot = 1, rnd, val } = effect.message;
      return [{ slot: String(slot), rnd: String(rnd), val: formatValue(val), acceptor: String(from) }];
    }),
};

function formatValue(val: unknown): string {
  if (typeof val !== 'object' || val === null) return String(val);
  const { clientId, clientSeq, noop } = val as { readonly [field: string]: unknown };
  return noop === true ? 'no-op' : `${String(clientId)}/${String(clientSeq)}`;
}

export function acceptancesIn(world: WorldView): readonly Acceptance[] {
  return world.observed(ACCEPTED) as readonly Acceptance[];
}

/** For each value that a quorum of `nodeCount` nodes accepted in one round: the acceptance that completed the quorum. */
export function chosenIn(world: WorldView, nodeCount: number): readonly Acceptance[] {
  return chosenAmong(acceptancesIn(world), nodeCount);
}

function chosenAmong(acceptances: readonly Acceptance[], nodeCount: number): readonly Acceptance[] {
  const counts = new Map<string, number>();
  return acceptances.filter(({ slot, rnd, val }) => {
    const key = `${slot} ${rnd} ${val}`;
    const count = (counts.get(key) ?? 0) + 1;
    counts.set(key, count);
    return count === quorumOf(nodeCount);
  });
}

/** No two values are chosen for the same slot. It is about the roles alone, so it names no guarantee of the lab. */
export function agreement(nodeCount: number): Invariant {
  const oneValue = agreementOn({
    decisions: accepted,
    select: (all: readonly Acceptance[]) =>
      chosenAmong(all, nodeCount).map(({ slot, val, rnd }) => ({ subject: slot, value: val, rnd })),
    format: (a, b) =>
      `two values are chosen for slot ${a.subject}: ${a.value} in round ${a.rnd}, and ${b.value} in round ${b.rnd}`,
  });
  return { name: 'Agreement: only one value is chosen', holds: invariantOf(oneValue).holds };
}
