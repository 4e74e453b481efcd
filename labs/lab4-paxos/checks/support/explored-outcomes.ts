import { type Invariant, invariantOf, type WorldView } from 'harness/author';
import {
  agreementOf,
  finalOutcomes,
  isDecision,
  outcomes,
  type VoteOrDecision,
  validityOf,
} from './outcomes.ts';

export { outcomes };

/** The nodes of each exploration. */
export const IDS = [0, 1, 2];

export function clientValueOf(node: number): string {
  return `v${node}`;
}

export function finalsIn(world: WorldView): readonly VoteOrDecision[] {
  return finalOutcomes(world.observed(outcomes.name) as readonly VoteOrDecision[], IDS.length);
}

/** A decision without any vote is no progress of Paxos. */
export function hasVote(world: WorldView): boolean {
  return !(world.observed(outcomes.name) as readonly VoteOrDecision[]).every(isDecision);
}

export const GUARANTEES: readonly Invariant[] = [
  invariantOf(validityOf(IDS.map(clientValueOf)), 'Validity: a decided value comes from a client'),
  invariantOf(agreementOf(IDS.length), 'Agreement: only one value is chosen'),
];
