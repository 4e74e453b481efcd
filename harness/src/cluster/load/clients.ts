import type { Message, NodeId } from '../../node/node.ts';
import { fromJson, type JsonValue } from '../../sim/traces/trace.ts';
import type { LoadDefinition } from '../definition.ts';
import type { NodeProcesses } from '../node-processes.ts';
import type { NodeStep } from '../records.ts';

/** Where and when clients send their requests. */
export interface Route {
  /** The node that gets a client's request first. */
  firstNode(client: number): NodeId;
  /** The node that gets a request after this one hasn't answered it. */
  nextNode(node: NodeId): NodeId;
  /** How long to wait for an answer to one attempt. */
  retryMs(): number;
  readonly maxRetries: number;
}

/** An answered request, with times in ms. */
export interface Answer {
  /** The node that answered. */
  readonly node: NodeId;
  readonly sent: number;
  readonly received: number;
  readonly retryCount: number;
}

interface Pending {
  readonly number: number;
  readonly request: JsonValue;
  readonly sent: number;
  readonly resolve: (answer: Answer | undefined) => void;
  retryCount: number;
  retry: NodeJS.Timeout | undefined;
}

/** Clients that each have one request at a time, and repeat it until a node answers. */
export class Clients {
  readonly #processes: Pick<NodeProcesses, 'send'>;
  readonly #answered: LoadDefinition<unknown>['answered'];
  readonly #route: Route;
  readonly #pendingByClient = new Map<number, Pending>();
  #isStopped = false;

  constructor(
    processes: Pick<NodeProcesses, 'send'>,
    answered: LoadDefinition<unknown>['answered'],
    route: Route,
  ) {
    this.#processes = processes;
    this.#answered = answered;
    this.#route = route;
  }

  /** Sends a client's request with this number. Returns `undefined` if the client gives up, or is stopped. */
  async ask(client: number, number: number, request: JsonValue): Promise<Answer | undefined> {
    if (this.#isStopped) return undefined;
    return new Promise((resolve) => {
      const pending = { number, request, sent: performance.now(), resolve, retryCount: 0, retry: undefined };
      this.#pendingByClient.set(client, pending);
      this.#send(client, pending, this.#route.firstNode(client));
    });
  }

  /** Ends the request that an indication answers. Any node may answer, also one that the client didn't ask. */
  receive(node: NodeId, indication: Message): void {
    const answered = this.#answered(indication);
    if (answered === undefined) return;
    const pending = this.#pendingByClient.get(answered.client);
    if (pending?.number !== answered.number) return;
    const { sent, retryCount } = pending;
    this.#end(answered.client, pending, { node, sent, received: performance.now(), retryCount });
  }

  stop(): void {
    this.#isStopped = true;
    for (const [client, pending] of this.#pendingByClient) this.#end(client, pending, undefined);
  }

  #send(client: number, pending: Pending, node: NodeId): void {
    this.#processes.send(node, { type: 'request', client, request: pending.request });
    pending.retry = setTimeout(() => {
      if (pending.retryCount++ === this.#route.maxRetries) this.#end(client, pending, undefined);
      else this.#send(client, pending, this.#route.nextNode(node));
    }, this.#route.retryMs());
  }

  #end(client: number, pending: Pending, answer: Answer | undefined): void {
    clearTimeout(pending.retry);
    this.#pendingByClient.delete(client);
    pending.resolve(answer);
  }
}

export function indicationsOf({ effects }: NodeStep): Message[] {
  return effects
    .filter((effect) => effect.type === 'emit')
    .map(({ indication }) => fromJson(indication) as Message);
}

/** The time within which this percentage of the requests was answered, in ms. */
export function latencyOf(answers: readonly Answer[], percent: number): number {
  const latencies = answers.map(({ sent, received }) => received - sent).sort((a, b) => a - b);
  const index = Math.min(latencies.length - 1, Math.floor((latencies.length * percent) / 100));
  return roundToTenth(latencies[index] ?? 0);
}

export function roundToTenth(value: number): number {
  return Math.round(10 * value) / 10;
}
