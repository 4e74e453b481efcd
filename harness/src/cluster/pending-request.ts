import type { Message, NodeId } from '../node/node.ts';
import { type ClusterState, formatNodes } from './cluster-state.ts';
import type { TypedJson } from './lab-console.ts';

const RETRY_MS = 1000;
/** Before a node is asked again, so that redirects in a circle don't flood the nodes. */
const PAUSE_MS = 100;

/** The node that gets a request first, and whether it is the only one. */
export interface Route {
  readonly first: NodeId;
  readonly isOnly: boolean;
}

/**
 * Sends a request to one node after the other, and follows redirects. It asks each member before it asks one again, because the nodes
 * on the small side of a partition redirect only to each other.
 */
export class PendingRequest {
  answer: { readonly node: NodeId; readonly text: string } | undefined;
  /** For each node that got the request, where it last redirected to. `undefined` if it was silent. */
  readonly #reactions = new Map<NodeId, NodeId | undefined>();
  readonly #state: ClusterState;
  readonly #request: TypedJson;
  readonly #send: (node: NodeId) => void;
  readonly #route: Route;
  readonly #startTime = performance.now();
  readonly #askedInRound = new Set<NodeId>();
  #asked: NodeId | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(state: ClusterState, request: TypedJson, route: Route, send: (node: NodeId) => void) {
    this.#state = state;
    this.#request = request;
    this.#route = route;
    this.#send = send;
  }

  /** It is answered, or its only node has redirected it. */
  get isOver(): boolean {
    const { first, isOnly } = this.#route;
    return this.answer !== undefined || (isOnly && this.#reactions.get(first) !== undefined);
  }

  start(): void {
    this.#state.listeners.add(this.#listen);
    this.#ask(this.#route.first);
  }

  stop(): void {
    this.#state.listeners.delete(this.#listen);
    clearTimeout(this.#timer);
  }

  formatAnswer(): string | undefined {
    if (this.answer === undefined) return undefined;
    const { node, text } = this.answer;
    const { first } = this.#route;
    const reaction = this.#reactions.get(first) === undefined ? "didn't answer" : 'redirected';
    const detour = node === first ? '' : `node ${first} ${reaction}; `;
    return `${text}   (${detour}node ${node}, ${Math.round(performance.now() - this.#startTime)} ms)`;
  }

  formatReactions(): string {
    const groups = new Map<string, NodeId[]>();
    for (const node of this.#state.nodes.filter((id) => this.#reactions.has(id))) {
      const text = this.#formatReaction(node);
      groups.set(text, [...(groups.get(text) ?? []), node]);
    }
    return `${[...groups].map(([text, nodes]) => formatNodes(nodes, text)).join(';\n  ')}.`;
  }

  #formatReaction(node: NodeId): string {
    const to = this.#reactions.get(node);
    if (!this.#state.isUp(node)) return 'crashed';
    if (!this.#state.isRunning(node)) return 'stayed paused';
    if (to === undefined && this.#state.outageAt(node) !== undefined) return 'reached no quorum';
    if (to === undefined) return 'got the request, but emitted no answer to it';
    if (!this.#state.nodes.includes(to)) return 'named no leader';
    return `redirected to node ${to}${this.#state.isUp(to) ? '' : ', which is down'}`;
  }

  #ask(wanted: NodeId): void {
    const node = this.#state.isUp(wanted) ? wanted : this.#after(wanted);
    if (!this.#state.isUp(node)) return;
    this.#asked = node;
    this.#askedInRound.add(node);
    if (!this.#reactions.has(node)) this.#reactions.set(node, undefined);
    this.#send(node);
    this.#timer = setTimeout(() => {
      this.#reactions.set(node, undefined);
      this.#ask(this.#after(node));
    }, RETRY_MS);
    if (!this.#state.isRunning(node)) return;
    // An earlier indication can be the answer, such as a decision that a node emits only once.
    for (const indication of this.#state.lastOfEachType(node)) {
      const answer = this.#state.lab.answer?.(indication, this.#request);
      if (answer !== undefined && 'text' in answer) this.answer ??= { node, text: answer.text };
    }
  }

  readonly #listen = (node: NodeId, indication: Message | undefined): void => {
    const answer = indication && this.#state.lab.answer?.(indication, this.#request);
    if (answer === undefined || !this.#reactions.has(node)) return;
    if ('text' in answer) {
      this.answer ??= { node, text: answer.text };
      return;
    }
    const { redirect } = answer;
    this.#reactions.set(node, redirect);
    if (node !== this.#asked) return;
    const next = this.#after(node, redirect);
    this.#asked = undefined;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#ask(next), this.#reactions.has(next) ? PAUSE_MS : 0);
  };

  #after(node: NodeId, redirect: NodeId = node): NodeId {
    if (this.#route.isOnly) return node;
    const { members, isUp } = this.#state;
    const isNew = (id: NodeId): boolean => isUp(id) && !this.#askedInRound.has(id);
    if (![redirect, ...members].some(isNew)) this.#askedInRound.clear();
    if (redirect !== node && isNew(redirect)) return redirect;
    return members.find((id) => id > node && isNew(id)) ?? members.find(isNew) ?? node;
  }
}
