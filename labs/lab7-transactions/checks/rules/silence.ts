/** Explains a stuck run: a server gets a message or a request, and never reacts. */
import type { Message, NodeId, ObservedStep, Violation } from 'harness/author';
import { formatId } from '../../labels.ts';
import { MS } from '../interface.ts';
import { dutyOf, subjectOf, type Unanswered } from './duties.ts';
import type { History } from './history.ts';
import { LONG } from './repeats.ts';

const MAX_SILENCE = 3 * MS;

export class Silence {
  readonly #history: History;
  readonly #nodes: readonly NodeId[];
  /** By node and subject. */
  readonly #unanswered = new Map<string, Unanswered>();

  constructor(history: History, nodes: readonly NodeId[]) {
    this.#history = history;
    this.#nodes = nodes;
  }

  /** The history already has this step. */
  check(step: ObservedStep): Violation | undefined {
    const { node, event, effects } = step;
    if (event.type === 'crash') this.#unanswered.clear();
    if (event.type === 'deliver') this.#receive(event.message, event.from, step);
    if (event.type === 'request') this.#receive(event.request, event.client, step);
    for (const effect of effects) {
      if (effect.type === 'send')
        this.#unanswered.delete(`${node} ${subjectOf(effect.message, effect.to, true)}`);
      if (effect.type === 'emit') this.#forgetRequest(node, formatId(effect.indication));
    }
    for (const [key, unanswered] of this.#unanswered) {
      const { message, first, last } = unanswered;
      if (last.node !== node || step.time - first.time <= MAX_SILENCE) continue;
      // A copy shows that its sender still waits. In stage 1, only the clients repeat anything.
      const isWaiting = last === step || (event.type === 'request' && last.event.type === 'deliver');
      if (!isWaiting) continue;
      const duty = dutyOf(unanswered, this.#history, this.#nodes);
      if (duty === undefined) {
        // A duty can still arise in an open transaction.
        if (!this.#isOpen(message)) this.#unanswered.delete(key);
        continue;
      }
      const { since = 0, named = [], isRepeat, ...rest } = duty;
      if (last === step && message.type !== 'yes' && first.time < since) {
        // The server could ignore the earlier copies, and may need some time for this one.
        this.#unanswered.set(key, { message, first: last, last, wasOpen: false });
        continue;
      }
      if (step.time - since <= MAX_SILENCE) continue;
      if (isRepeat && this.#mayHavePaused(step, Math.max(first.time, since))) continue;
      return {
        rule: 'reacts',
        hint: 'Which condition makes the server ignore it? If it waits for an answer, does it ask again?',
        handlers: [last.event.type === 'request' ? 'Server.onRequest' : 'Server.onMessage'],
        liveness: true,
        named: [...named, first],
        ...(duty.due && { cause: last }),
        ...rest,
      };
    }
    return undefined;
  }

  #receive(message: Message, peer: NodeId, step: ObservedStep): void {
    const subject = subjectOf(message, peer, false);
    if (subject === undefined) return;
    const key = `${step.node} ${subject}`;
    const known = this.#unanswered.get(key);
    if (message.type === 'yes') this.#forgetVotes(step.node, message, key);
    const { first = step, wasOpen = this.#isOpen(message, step) } = known ?? {};
    this.#unanswered.set(key, { message, first, last: step, wasOpen });
  }

  /** Whether the message's transaction is open, or was so until `step`. */
  #isOpen({ tx }: Message, step?: ObservedStep): boolean {
    const transaction = this.#history.transactions.get(String(tx));
    return transaction !== undefined && (this.#history.endOf(transaction) ?? step) === step;
  }

  /** After a pause, a node can get messages before its timer fires. */
  #mayHavePaused({ node, time }: ObservedStep, since: number): boolean {
    return (this.#history.timers.get(node)?.time ?? 0) <= since && time < since + LONG;
  }

  /** A shard can move with its lock, so only its last voter is owed the decision. */
  #forgetVotes(node: NodeId, { tx, shard }: Message, keptKey: string): void {
    for (const [key, { message, last }] of this.#unanswered) {
      const isSameVote = message.type === 'yes' && message.tx === tx && message.shard === shard;
      if (isSameVote && last.node === node && key !== keptKey) this.#unanswered.delete(key);
    }
  }

  #forgetRequest(node: NodeId, id: string): void {
    for (const [key, { message, last }] of this.#unanswered)
      if (last.node === node && last.event.type === 'request' && formatId(message) === id)
        this.#unanswered.delete(key);
  }
}
