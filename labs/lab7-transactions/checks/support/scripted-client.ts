import type { NodeId, Scenario } from 'harness/author';
import { MS, type Request } from '../interface.ts';
import type { Input } from './requests.ts';
import type { Tally } from './tally.ts';

/** Enough for a whole transaction of servers that react at once. */
export const ROUND = 2 * MS;
/** Enough for an answer of servers that react only every `ms`. An aborted request gets none, so the wait needs a limit. */
const MAX_WAIT = 8 * MS;

/** A client whose requests arrive when and where a check says. Like every client, it has at most one open request. */
export class ScriptedClient {
  readonly id: number;
  readonly #run: Scenario;
  readonly #tally: Tally;
  #lastRequest: Request | undefined;
  /** How many answers the last request had when it was last delivered. */
  #earlierAnswerCount = 0;

  constructor(id: number, run: Scenario, tally: Tally) {
    this.id = id;
    this.#run = run;
    this.#tally = tally;
  }

  /** The last request, if no server has answered it. */
  get openRequest(): Request | undefined {
    return this.#lastRequest && this.#answerCount === 0 ? this.#lastRequest : undefined;
  }

  get #answerCount(): number {
    return this.#lastRequest ? this.#tally.countAnswers(this.#lastRequest) : 0;
  }

  /** Delivers the next request, and runs for `ms`. A client that still waits repeats its open request instead. */
  ask(server: NodeId, input: Input, ms: number = ROUND): void {
    const clientSeq = (this.#lastRequest?.clientSeq ?? 0) + 1;
    this.#lastRequest =
      this.openRequest ?? this.#tally.addRequest({ clientId: this.id, clientSeq, ...input });
    this.repeat(server, ms);
  }

  /** Like `ask`, but gives slow servers more time to answer. */
  askAndWait(server: NodeId, input: Input): void {
    this.ask(server, input);
    this.waitForAnswer();
  }

  /** Delivers a copy of the last request, and runs for `ms`. */
  repeat(server: NodeId, ms: number = ROUND): void {
    if (this.#lastRequest === undefined) throw new Error(`client ${this.id} has no request to repeat`);
    this.#earlierAnswerCount = this.#answerCount;
    this.#run.request(this.id, server, this.#lastRequest);
    this.#run.runFor(ms);
  }

  /** Runs until the last delivery is answered, a server is down, or `hasFault` is true. It demands no answer. */
  waitForAnswer(hasFault: () => boolean = () => false): void {
    const run = this.#run;
    const end = run.time + MAX_WAIT;
    while (run.time < end && this.#answerCount === this.#earlierAnswerCount) {
      if (run.up.length < run.ids.length || hasFault()) return;
      run.runFor(MS / 4);
    }
  }
}
