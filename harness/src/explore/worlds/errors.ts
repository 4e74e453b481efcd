import type { NodeId } from '../../node/node.ts';
import { type Event, handlerOf } from './step.ts';

/** A handler threw, or left a state that can't be copied. */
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

/** A handler ran twice with the same state and event, and the results differ. */
export class NonDeterminism extends Error {
  override readonly name = 'NonDeterminism';

  constructor(
    readonly node: NodeId,
    readonly event: Event,
  ) {
    super(
      `node ${node}: ${handlerOf(event)} ran twice in the same state and gave different results; ` +
        'keep all state in fields of the node',
    );
  }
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
