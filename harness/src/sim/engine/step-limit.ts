import { isDeepStrictEqual } from '#host/values';
import { formatCount } from '../../node/format-count.ts';
import type { Message, NodeId } from '../../node/node.ts';
import { TooManySteps } from './errors.ts';

/** A message, and the one that it answers. */
export interface Hop {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
  readonly cause?: Hop | undefined;
  /** The number of messages since a timer, a request or a start began the exchange. */
  readonly depth: number;
}

/** So many of the last steps are counted to find the handler that ran most often. */
const WINDOW = 5000;
/** No round of an algorithm takes so many messages in a row. */
const LONG_EXCHANGE = 20;
/** The messages of long exchanges until a node emits something. Catching up one entry at a time is a long exchange too. */
const MAX_MESSAGES = 10_000;
/** Those of them in a run that equal one of the last `MAX_PERIOD` in their exchange. What other nodes achieve doesn't excuse them. */
const MAX_REPEATS = 1000;
const MAX_PERIOD = 6;

/** Stops a run that takes too many steps, or whose nodes answer each other without progress. */
export class StepLimit {
  readonly #maxSteps: number;
  /** How often each handler ran in the last steps. */
  readonly #counts = new Map<string, number>();
  /** How often each kind of message arrived in long exchanges. */
  readonly #looping = new Map<string, number>();
  #messageCount = 0;
  #repeatCount = 0;

  constructor(maxSteps: number) {
    this.#maxSteps = maxSteps;
  }

  noteProgress(): void {
    this.#messageCount = 0;
  }

  /** Counts step number `step`, which calls a handler, possibly for the message `hop`. Throws `TooManySteps`. */
  check(step: number, time: number, node: NodeId, call: string, hop?: Hop): void {
    if (hop !== undefined && hop.depth > LONG_EXCHANGE) this.#countHop(hop, call);
    if (step <= this.#maxSteps - WINDOW) return;
    if (step > this.#maxSteps) {
      const [most] = [...this.#counts].sort(([, a], [, b]) => b - a);
      const window = Math.min(WINDOW, this.#maxSteps);
      throw new TooManySteps(
        node,
        call,
        `the run was stopped after ${this.#maxSteps} steps at ${time} ms: in the last ${window} steps ${most?.[0]} ran ${most?.[1]} times`,
      );
    }
    const handler = `node ${node}'s ${call}`;
    this.#counts.set(handler, (this.#counts.get(handler) ?? 0) + 1);
  }

  #countHop(hop: Hop, call: string): void {
    const kind = kindOf(hop);
    this.#looping.set(kind, (this.#looping.get(kind) ?? 0) + 1);
    const earlier: Hop[] = [];
    for (let one = hop.cause; one && earlier.length < MAX_PERIOD; one = one.cause) earlier.push(one);
    const period = earlier.findIndex((one) => kindOf(one) === kind);
    if (isDeepStrictEqual(earlier[period]?.message, hop.message)) this.#repeatCount++;
    if (++this.#messageCount <= MAX_MESSAGES && this.#repeatCount <= MAX_REPEATS) return;
    const texts = [hop, ...earlier.slice(0, period < 0 ? 1 : period)]
      .reverse()
      .map((one) => `${kindOf(one)} ${formatCount(this.#looping.get(kindOf(one)) ?? 1, 'time')}`);
    throw new TooManySteps(
      hop.to,
      call,
      `messages go back and forth without progress: ${texts.join(', and ')}`,
      true,
      { from: hop.from, to: hop.to },
    );
  }
}

function kindOf({ from, to, message }: Hop): string {
  return `node ${from} sent “${message.type.slice(0, 40)}” to node ${to}`;
}
