import type { History, Operation } from '../linearizability/operation.ts';
import type { Message, NodeId } from '../node/node.ts';
import type { Simulation } from './engine/simulation.ts';
import type { Waiting } from './engine/topic.ts';
import type { Delay } from './network/network.ts';
import { type Stream, stream } from './random/random.ts';

/** A node's answer to a client. */
export type Answer<Output> = {
  readonly clientId: number;
  readonly clientSeq: number;
} & (
  | { readonly kind: 'done'; readonly output: Output }
  /** The operation had no effect and never will: it is left out of the history. */
  | { readonly kind: 'failed' }
  /** The client should ask `node`; negative if the node knows no leader. */
  | { readonly kind: 'elsewhere'; readonly node: NodeId }
);

export interface ClientsOptions<Input, Output> {
  /** The operations of each client. It starts one after the answer to the previous one, or after giving up. */
  readonly operations: readonly (readonly Input[])[];
  /** Makes the request for an operation; a retry sends an equal one. `clientSeq` counts from 1. */
  readonly request: (input: Input, clientId: number, clientSeq: number) => Message;
  /** Names a request in reports, as its label does. Default: `request 2`. */
  readonly format?: (input: Input, clientId: number, clientSeq: number) => string;
  /** Parses the answer to a client in an indication, which may be anything; `undefined` if there is none. */
  readonly answer: (indication: Message) => Answer<Output> | undefined;
  /** Retries at the next node after so many ms without an answer. With a range, clients that collided once don't retry in step. */
  readonly retryAfter: number | Pick<Delay, 'min' | 'max'>;
  /** Gives up after so many ms: the operation stays open, and the next one starts. Default: never. */
  readonly giveUpAfter?: number;
  /** The longest pause between an answer and the next operation, in ms. Default 10. */
  readonly pause?: number;
  /** The id of the first client; the others count up from it. Default 100. */
  readonly firstId?: number;
  /** Loses chosen answers, besides those that the network loses. */
  readonly isLost?: (answer: Answer<Output>) => boolean;
}

interface Client<Input, Output> {
  readonly id: number;
  readonly inputs: readonly Input[];
  readonly draws: Stream;
  readonly done: Operation<Input, Output>[];
  /** The number of the current operation, from 1; 0 before the first one. */
  seq: number;
  call: number;
  isOpen: boolean;
  /** The index of the node that the client asks. */
  at: number;
  /** The first node that the client asked, and how many redirects it has followed since then. */
  first: number;
  redirects: number;
  /** Grows with each request, so that the timers of older requests can be ignored. */
  tries: number;
}

/** The pause before a client follows a redirect, in ms. */
const REDIRECT_PAUSE = 10;

/**
 * Clients of a simulated run, and their history. A client has one pending operation. It asks a node, follows redirects, and tries
 * the next node if no answer arrives. Requests and answers are delayed, lost and duplicated like messages, but partitions don't
 * affect them.
 */
export class Clients<Input, Output> {
  readonly #simulation: Simulation;
  readonly #options: ClientsOptions<Input, Output>;
  readonly #clients: readonly Client<Input, Output>[];
  readonly #pause: number;
  /** During `hold`: the clients whose next operation is due. */
  #held: Client<Input, Output>[] | undefined;

  constructor(simulation: Simulation, seed: number, options: ClientsOptions<Input, Output>) {
    this.#simulation = simulation;
    this.#options = options;
    this.#pause = options.pause ?? 10;
    const firstId = options.firstId ?? 100;
    this.#clients = options.operations.map((inputs, i) => ({
      id: firstId + i,
      inputs,
      draws: stream(seed, 'client', firstId + i),
      done: [],
      seq: 0,
      call: 0,
      isOpen: false,
      at: i % simulation.ids.length,
      first: i % simulation.ids.length,
      redirects: 0,
      tries: 0,
    }));
    simulation.onEmit((indication) => this.#receive(indication));
    simulation.clientGroups.push(this);
    for (const client of this.#clients) this.#next(client);
  }

  /** All operations so far, by client. Pending ones have no `return`. Times are in virtual ms. */
  get history(): History<Input, Output> {
    return this.#clients.flatMap((client) => {
      const input = client.inputs[client.seq - 1];
      return client.isOpen && input !== undefined ? [...client.done, operation(client, input)] : client.done;
    });
  }

  /** How many operations were answered. */
  get answered(): number {
    return this.history.filter((one) => one.return !== undefined).length;
  }

  /** Whether all operations are finished; if not, the requests that are not answered. */
  get finished(): true | string {
    const [first, ...others] = this.#waiting;
    if (first === undefined) return true;
    const more =
      others.length === 0
        ? ''
        : `, nor did ${others.length === 1 ? 'another client' : `${others.length} other clients`}`;
    const seq = Math.max(1, first.seq);
    const input = first.inputs[seq - 1];
    const name = input === undefined ? undefined : this.#options.format?.(input, first.id, seq);
    return `client ${first.id} sent ${name ?? `request ${seq}`} at ${first.call} ms and got no answer${more}`;
  }

  /** The clients that got no answer. */
  get waitingIds(): readonly number[] {
    return this.#waiting.map(({ id }) => id);
  }

  get openRequests(): readonly Waiting[] {
    return this.#clients.filter(({ isOpen }) => isOpen).map(({ id, call }) => ({ client: id, since: call }));
  }

  get firstWaiting(): Waiting | undefined {
    return this.openRequests[0];
  }

  /** Until `release`, clients only repeat their open requests, and don't give up. `finished` is then about these requests. */
  hold(): void {
    this.#held ??= [];
  }

  release(): void {
    const due = this.#held ?? [];
    this.#held = undefined;
    for (const client of due) this.#next(client);
  }

  get #waiting(): readonly Client<Input, Output>[] {
    return this.#clients.filter(
      ({ isOpen, seq, inputs }) => isOpen || (this.#held === undefined && seq < inputs.length),
    );
  }

  #next(client: Client<Input, Output>): void {
    if (client.seq >= client.inputs.length) return;
    this.#simulation.at(this.#simulation.time + this.#random(client, this.#pause + 1), () => {
      if (this.#held !== undefined) {
        this.#held.push(client);
        return;
      }
      client.seq++;
      client.first = client.at;
      client.redirects = 0;
      client.isOpen = true;
      client.call = this.#simulation.time;
      this.#send(client);
      const { giveUpAfter } = this.#options;
      if (giveUpAfter === undefined) return;
      const { seq } = client;
      this.#simulation.at(client.call + giveUpAfter, () => this.#giveUp(client, seq));
    });
  }

  #send(client: Client<Input, Output>): void {
    const tries = ++client.tries;
    const input = client.inputs[client.seq - 1];
    const node = this.#simulation.ids[client.at];
    if (input === undefined || node === undefined) return;
    const message = this.#options.request(input, client.id, client.seq);
    this.#transmit(client, () => this.#simulation.request(client.id, node, message));
    const { retryAfter } = this.#options;
    const wait = typeof retryAfter === 'number' ? retryAfter : this.#drawDelay(client, retryAfter);
    this.#simulation.at(this.#simulation.time + wait, () => {
      if (client.tries !== tries || !client.isOpen) return;
      client.first = (client.first + 1) % this.#simulation.ids.length;
      client.at = client.first;
      client.redirects = 0;
      this.#send(client);
    });
  }

  #receive(indication: Message): void {
    const answer = this.#options.answer(indication);
    if (answer === undefined) return;
    const client = this.#clients.find(({ id }) => id === answer.clientId);
    if (client === undefined) return;
    const arrive = (): void => {
      if (client.isOpen && client.seq === answer.clientSeq) this.#handleAnswer(client, answer);
    };
    if (this.#options.isLost?.(answer) || !this.#transmit(client, arrive))
      this.#simulation.trace?.loseAnswer();
  }

  #handleAnswer(client: Client<Input, Output>, answer: Answer<Output>): void {
    const input = client.inputs[client.seq - 1];
    if (input === undefined) return;
    if (answer.kind === 'elsewhere') {
      const there = this.#simulation.ids.indexOf(answer.node);
      // Nodes may redirect to each other forever. Then the client waits, and its retry asks the next node.
      const isLoop = client.redirects === this.#simulation.ids.length;
      if (there < 0 || there === client.at || isLoop) return;
      client.redirects++;
      client.at = there;
      const { tries } = client;
      this.#simulation.at(this.#simulation.time + REDIRECT_PAUSE, () => {
        if (client.tries === tries && client.isOpen) this.#send(client);
      });
      return;
    }
    client.isOpen = false;
    if (answer.kind === 'done') {
      const { output } = answer;
      client.done.push(operation(client, input, { return: this.#simulation.time, output }));
    }
    this.#next(client);
  }

  #giveUp(client: Client<Input, Output>, seq: number): void {
    const input = client.inputs[seq - 1];
    if (this.#held !== undefined || !client.isOpen || client.seq !== seq || input === undefined) return;
    client.done.push(operation(client, input));
    client.isOpen = false;
    this.#next(client);
  }

  /** Transmits a request or an answer. Returns whether it will arrive. */
  #transmit(client: Client<Input, Output>, arrive: () => void): boolean {
    const { delay, loss, duplication } = this.#simulation.network.conditions;
    const isLost = this.#random(client, 1000) < loss;
    const copies = this.#random(client, 1000) < duplication ? 2 : 1;
    for (let copy = 0; copy < copies; copy++) {
      const after = this.#drawDelay(client, delay);
      if (!isLost) this.#simulation.at(this.#simulation.time + after, arrive);
    }
    return !isLost;
  }

  #drawDelay(client: Client<Input, Output>, { min, max }: Pick<Delay, 'min' | 'max'>): number {
    return min + this.#random(client, max - min + 1);
  }

  /** A random number from 0 to `below` - 1. */
  #random(client: Client<Input, Output>, below: number): number {
    return client.draws.next() % below;
  }
}

function operation<Input, Output>(
  { id, seq, call }: Client<Input, Output>,
  input: Input,
  answer?: { readonly return: number; readonly output: Output },
): Operation<Input, Output> {
  // If the spread came first, V8 would give each object its own hidden class.
  return { id: `${id}/${seq}`, client: id, input, call, ...answer };
}
