import type { Collection, WorldView } from 'harness/author';
import { AGREEMENT, VALIDITY } from '../guarantees.ts';
import {
  areProposed,
  finalOutcomes,
  haveOneValue,
  isDecision,
  type Outcome,
  outcomesIn,
} from './outcomes.ts';

/** The nodes of each exploration. */
export const IDS = [0, 1, 2];

export function clientValueOf(node: number): string {
  return `v${node}`;
}

export const outcomes: Collection<Outcome> = {
  name: 'outcomes',
  itemsOf: ({ node, effects }) => outcomesIn(node, effects),
};

export function finalsIn(world: WorldView): readonly Outcome[] {
  return finalOutcomes(world.observed(outcomes.name) as readonly Outcome[], IDS.length);
}

/** A decision without any vote is no progress of Paxos. */
export function hasVote(world: WorldView): boolean {
  return !(world.observed(outcomes.name) as readonly Outcome[]).every(isDecision);
}

export const GUARANTEES = [
  {
    name: 'Validity: a decided value comes from a client',
    guarantee: VALIDITY,
    holds: (world: WorldView) => areProposed(finalsIn(world), IDS.map(clientValueOf)),
  },
  {
    name: 'Agreement: only one value is chosen',
    guarantee: AGREEMENT,
    holds: (world: WorldView) => haveOneValue(finalsIn(world)),
  },
];
