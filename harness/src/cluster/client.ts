import type { NodeId } from '../node/node.ts';
import { waitOnce } from '../system/machine-load.ts';
import type { ClusterState } from './cluster-state.ts';
import type { ConsoleWord, TypedJson } from './lab-console.ts';
import { CommandError } from './mistakes.ts';
import { PendingRequest, type Route } from './pending-request.ts';

/** Far from the ids that users write in JSON, whose numbering it would disturb. */
const CLIENT = 4000;
/** Without a quorum, only wrong code answers. It gets this long to show that. */
const OUTAGE_MS = 2000;

type Send = (node: NodeId, client: number, request: TypedJson) => void;

/** The client behind a lab's words: it numbers requests, and remembers which node answers them. */
export class Client {
  readonly #state: ClusterState;
  readonly #send: Send;
  #requestCount = 0;
  #server: NodeId | undefined;
  /** The last request as JSON, if it got no answer. Typing it again is a retry, which must not take effect twice. */
  #unanswered: string | undefined;

  constructor(state: ClusterState, send: Send) {
    this.#state = state;
    this.#send = send;
  }

  /** Returns the answer, or why there can't be one. Throws `CommandError` if one is due, but doesn't come within `maxMs`. */
  async ask(word: ConsoleWord, args: readonly string[], maxMs: number, signal: AbortSignal): Promise<string> {
    const state = this.#state;
    const request = this.#requestOf(word, args);
    const up = state.members.find(state.isUp);
    if (up === undefined) return `Not sent: ${state.outage}`;

    const route = { first: this.#server ?? state.leader ?? up, isOnly: false };
    const outage = (): string | undefined => state.outage ?? this.#obstacleOf(request);
    const pending = await this.#sendAndWait(request, route, outage, maxMs, signal);
    this.#server = pending.answer?.node;
    const text = pending.formatAnswer() ?? noAnswer(word, outage() ?? pending.formatReactions());
    // A quorum may not be enough: new members can need their state from a node that is paused or cut off.
    const isDue = outage() === undefined && !state.faults.isAny && !signal.aborted;
    if (pending.answer !== undefined || !isDue) return text;
    throw new CommandError(text);
  }

  /** Asks only this node. No answer is due, because it need not be the leader. */
  async askAt(
    node: NodeId,
    word: ConsoleWord,
    args: readonly string[],
    maxMs: number,
    signal: AbortSignal,
  ): Promise<string> {
    const outage = (): string | undefined => {
      const leader = this.#state.leaderOf(node) ?? node;
      return (
        this.#state.outageAt(node) ?? (leader === node ? undefined : `node ${node} follows node ${leader}.`)
      );
    };
    if (!this.#state.isUp(node)) return `Not sent: ${outage()}`;

    const request = this.#requestOf(word, args);
    const cause = (): string | undefined => outage() ?? this.#obstacleOf(request);
    const pending = await this.#sendAndWait(request, { first: node, isOnly: true }, cause, maxMs, signal);
    const reason = pending.isOver ? undefined : cause();
    return pending.formatAnswer() ?? noAnswer(word, reason ?? pending.formatReactions());
  }

  #obstacleOf(request: TypedJson): string | undefined {
    const { lab, nodes, isRunning } = this.#state;
    const stopped = nodes.filter((id) => !isRunning(id));
    return lab.obstacle?.(request, stopped);
  }

  #requestOf(word: ConsoleWord, args: readonly string[]): TypedJson {
    // A read is never a retry, because a late answer to the earlier one may be stale by now.
    const isRetry =
      !word.isRead &&
      this.#unanswered !== undefined &&
      this.#unanswered === JSON.stringify(word.request(args, CLIENT, this.#requestCount));
    if (!isRetry) this.#requestCount++;
    const request = word.request(args, CLIENT, this.#requestCount);
    const refusal = this.#state.lab.refusal?.(request);
    if (refusal !== undefined) throw new CommandError(refusal);
    return request;
  }

  async #sendAndWait(
    request: TypedJson,
    route: Route,
    outage: () => string | undefined,
    maxMs: number,
    signal: AbortSignal,
  ): Promise<PendingRequest> {
    const state = this.#state;
    const pending = new PendingRequest(state, request, route, (node) => this.#send(node, CLIENT, request));
    pending.start();
    await state.waitFor(() => pending.isOver || outage() !== undefined, maxMs, signal);
    if (outage() !== undefined) await state.waitFor(() => pending.isOver, OUTAGE_MS, signal, waitOnce);
    pending.stop();
    this.#unanswered = pending.answer === undefined ? JSON.stringify(request) : undefined;
    return pending;
  }
}

function noAnswer({ isRead }: ConsoleWord, reason: string): string {
  return `No answer: ${reason}${isRead ? '' : '\nThe request may still take effect later.'}`;
}
