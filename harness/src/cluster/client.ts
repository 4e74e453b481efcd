import type { Message, NodeId } from '../node/node.ts';
import { waitOnce } from '../system/machine-load.ts';
import { type ClusterState, formatNodes } from './cluster-state.ts';
import type { ConsoleWord, TypedJson } from './lab-console.ts';
import { CommandError } from './mistakes.ts';

/** Far from the ids that users write in JSON, whose numbering it would disturb. */
const CLIENT = 4000;
const RETRY_MS = 1000;
/** Before a node is asked again, so that redirects in a circle don't flood the nodes. */
const PAUSE_MS = 100;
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
    const isRetry =
      this.#unanswered !== undefined &&
      this.#unanswered === JSON.stringify(word.request(args, CLIENT, this.#requestCount));
    if (!isRetry) this.#requestCount++;
    const request = word.request(args, CLIENT, this.#requestCount);
    const refusal = state.lab.refusal?.(request);
    if (refusal !== undefined) throw new CommandError(refusal);
    const running = state.members.find(state.isUp);
    if (running === undefined) return `Not sent: ${state.outage}`;

    const first = this.#server ?? state.leader ?? running;
    const startTime = performance.now();
    const pending = new PendingRequest(state, request, (node) => this.#send(node, CLIENT, request));
    const isAnswered = (): boolean => pending.answer !== undefined;
    pending.start(first);
    await state.waitFor(() => isAnswered() || state.outage !== undefined, maxMs, signal);
    if (state.outage !== undefined) await state.waitFor(isAnswered, OUTAGE_MS, signal, waitOnce);
    pending.stop();

    const { answer, reactions } = pending;
    this.#server = answer?.node;
    this.#unanswered = answer === undefined ? JSON.stringify(request) : undefined;
    if (answer !== undefined) {
      const reaction = reactions.get(first) === undefined ? "didn't answer" : 'redirected';
      const detour = answer.node === first ? '' : `node ${first} ${reaction}; `;
      return `${answer.text}   (${detour}node ${answer.node}, ${Math.round(performance.now() - startTime)} ms)`;
    }
    const text = `No answer: ${state.outage ?? pending.formatReactions()}\nThe request may still take effect later.`;
    if (state.outage !== undefined || signal.aborted) return text;
    throw new CommandError(text);
  }
}

/** Sends a request to one node after the other, and follows redirects. */
class PendingRequest {
  answer: { readonly node: NodeId; readonly text: string } | undefined;
  /** For each node that got the request, where it last redirected to. `undefined` if it was silent. */
  readonly reactions = new Map<NodeId, NodeId | undefined>();
  readonly #state: ClusterState;
  readonly #request: TypedJson;
  readonly #send: (node: NodeId) => void;
  #asked: NodeId | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(state: ClusterState, request: TypedJson, send: (node: NodeId) => void) {
    this.#state = state;
    this.#request = request;
    this.#send = send;
  }

  start(node: NodeId): void {
    this.#state.listeners.add(this.#listen);
    this.#ask(node);
  }

  stop(): void {
    this.#state.listeners.delete(this.#listen);
    clearTimeout(this.#timer);
  }

  formatReactions(): string {
    const groups = new Map<string, NodeId[]>();
    for (const node of this.#state.nodes.filter((id) => this.reactions.has(id))) {
      const text = this.#formatReaction(node);
      groups.set(text, [...(groups.get(text) ?? []), node]);
    }
    return `${[...groups].map(([text, nodes]) => formatNodes(nodes, text)).join(';\n  ')}.`;
  }

  #formatReaction(node: NodeId): string {
    const to = this.reactions.get(node);
    if (!this.#state.isUp(node)) return 'crashed';
    if (to === undefined) return 'got the request, but emitted no answer to it';
    if (!this.#state.nodes.includes(to)) return 'named no leader';
    return `redirected to node ${to}${this.#state.isUp(to) ? '' : ', which is down'}`;
  }

  #ask(wanted: NodeId): void {
    const node = this.#state.isUp(wanted) ? wanted : this.#after(wanted);
    if (!this.#state.isUp(node)) return;
    this.#asked = node;
    if (!this.reactions.has(node)) this.reactions.set(node, undefined);
    this.#send(node);
    this.#timer = setTimeout(() => {
      this.reactions.set(node, undefined);
      this.#ask(this.#after(node));
    }, RETRY_MS);
    // An earlier indication can be the answer, such as a decision that a node emits only once.
    for (const indication of this.#state.lastOfEachType(node)) {
      const answer = this.#state.lab.answer?.(indication, this.#request);
      if (answer !== undefined && 'text' in answer) this.answer ??= { node, text: answer.text };
    }
  }

  readonly #listen = (node: NodeId, indication: Message | undefined): void => {
    const answer = indication && this.#state.lab.answer?.(indication, this.#request);
    if (answer === undefined || !this.reactions.has(node)) return;
    if ('text' in answer) {
      this.answer ??= { node, text: answer.text };
      return;
    }
    const { redirect } = answer;
    this.reactions.set(node, redirect);
    if (node !== this.#asked) return;
    const next = redirect !== node && this.#state.isUp(redirect) ? redirect : this.#after(node);
    this.#asked = undefined;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#ask(next), this.reactions.has(next) ? PAUSE_MS : 0);
  };

  #after(node: NodeId): NodeId {
    const up = this.#state.members.filter(this.#state.isUp);
    return up.find((id) => id > node) ?? up[0] ?? node;
  }
}
