import type { NodeId } from '../../node/node.ts';
import { type Event, handlerOf } from './step.ts';

/** A handler threw, or didn't return. */
export class HandlerFailure extends Error {
  override readonly name = 'HandlerFailure';

  constructor(
    readonly node: NodeId,
    readonly event: Event | 'inspect',
    override readonly cause: unknown,
  ) {
    super(cause instanceof Error ? cause.message : String(cause));
  }
}

/** Fresh nodes did something else than the tables say. They have state that the search can't see, in a closure or in their modules. */
export class HiddenState extends Error {
  override readonly name = 'HiddenState';
}

/** A handler depends on the insertion order of a Map, a Set or fields. */
export class OrderMatters extends Error {
  override readonly name = 'OrderMatters';

  constructor(
    readonly node: NodeId,
    readonly event: Event,
  ) {
    super(`node ${node}: ${handlerOf(event)} depends on the insertion order of a Map, a Set or fields`);
  }
}
