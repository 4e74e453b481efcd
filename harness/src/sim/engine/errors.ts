import { type Claim, titleOf } from '../../node/guarantee.ts';
import type { NodeId } from '../../node/node.ts';
import type { Counted, Link } from './topic.ts';

/** Thrown when a property of a run is violated. */
export class PropertyViolation extends Error {
  constructor(
    /** A guarantee, or the name of the property as in the textbook. */
    readonly claim: Claim,
    /** The mistake, with nodes and values; empty if the first wrong step explains it. */
    readonly mistake: string,
    /** A liveness property only holds while the network delivers messages. */
    readonly liveness = false,
    /** The mistake without the time that the check waited. */
    readonly outcome: string = mistake,
  ) {
    super(mistake === '' ? titleOf(claim) : `${titleOf(claim)}: ${mistake}`);
    this.name = 'PropertyViolation';
  }

  get property(): string {
    return titleOf(this.claim);
  }
}

/** Thrown when nodes sent another number of messages than a check expects. */
export class WrongCount extends Error {
  constructor(
    /** Such as `the number of prepares`. */
    what: string,
    readonly expected: string,
    readonly received: number,
    readonly counted: Counted,
  ) {
    super(what);
    this.name = 'WrongCount';
  }
}

/** Thrown when a handler throws `cause`. */
export class HandlerError extends Error {
  constructor(
    readonly node: NodeId,
    /** The handler, such as `LeaderNode.onTimer`. */
    readonly call: string,
    override readonly cause: unknown,
  ) {
    super(`node ${node}: ${call} threw`);
    this.name = 'HandlerError';
  }
}

/** Thrown when a run exceeds its limit of steps, or its messages go back and forth in a loop. */
export class TooManySteps extends Error {
  constructor(
    readonly node: NodeId,
    readonly call: string,
    message: string,
    readonly isLoop = false,
    /** Where the message of the loop was about to arrive. */
    readonly link?: Link,
  ) {
    super(message);
    this.name = 'TooManySteps';
  }
}
