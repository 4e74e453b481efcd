import type { Envelope } from '../networks/envelopes.ts';
import { FIRST_EVENT } from './event-budget.ts';
import type { NodeState } from './node-state.ts';
import type { Step } from './step.ts';

export interface SentEnvelope extends Envelope {
  /** Equal envelopes have the same key. */
  readonly key: string;
}

/** A world that nodes have really reached. It never changes, so many runs can continue from it. */
export interface World {
  readonly nodes: readonly NodeState[];
  /** In the order sent. */
  readonly inFlight: readonly SentEnvelope[];
  /** The state of each observer. */
  readonly observed: readonly unknown[];
  /** By kind of event with a limit: how often it has happened. */
  readonly counts: readonly number[];
  /** The steps that led here, from the start of the nodes. */
  readonly steps: readonly Step[];
}

/** Limits on timers, crashes and losses apply to each stage separately. Only the scenario's events still count. */
export function forNextStage(world: World): World {
  return { ...world, counts: world.counts.map((count, kind) => (kind < FIRST_EVENT ? 0 : count)) };
}
