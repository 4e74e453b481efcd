import type { NodeId, Scenario } from 'harness/author';
import { MS, type Request } from '../interface.ts';
import type { Input } from './requests.ts';
import type { Tally } from './tally.ts';

/** Enough for a whole transaction, even if each server takes `ms / 4` to react. */
export const ROUND = 2 * MS;

/** A client whose requests arrive when and where a check says. Like every client, it has at most one open request. */
export class ScriptedClient {
  readonly id: number;
  readonly #run: Scenario;
  readonly #tally: Tally;
  #lastRequest: Request | undefined;

  constructor(id: number, run: Scenario, tally: Tally) {
    this.id = id;
    this.#run = run;
    this.#tally = tally;
  }

  /** The last request, if no server has answered it. */
  get openRequest(): Request | undefined {
    return this.#lastRequest && !this.#tally.isAnswered(this.#lastRequest) ? this.#lastRequest : undefined;
  }

  /** Delivers the next request, and runs for `ms`. A client that still waits repeats its open request instead. */
  ask(server: NodeId, input: Input, ms: number = ROUND): void {
    const clientSeq = (this.#lastRequest?.clientSeq ?? 0) + 1;
    this.#lastRequest =
      this.openRequest ?? this.#tally.addRequest({ clientId: this.id, clientSeq, ...input });
    this.repeat(server, ms);
  }

  /** Delivers a copy of the last request, and runs for `ms`. */
  repeat(server: NodeId, ms: number = ROUND): void {
    if (this.#lastRequest === undefined) throw new Error(`client ${this.id} has no request to repeat`);
    this.#run.request(this.id, server, this.#lastRequest);
    this.#run.runFor(ms);
  }
}
