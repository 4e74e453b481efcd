/** Explains a stuck run: a server gets the same message or request again and again, and never reacts. */
import type { Message, NodeId, ObservedStep, Violation } from 'harness/author';
import labelOf, { formatId } from '../../labels.ts';
import { MS } from '../interface.ts';
import { type History, parse } from './history.ts';

/** What a server owes: a message of the type `due` about a `subject`, such as a transaction. */
interface Duty {
  readonly subject: string;
  readonly due: string;
  readonly requirement: string;
  /** An earlier step that created the duty. */
  readonly reason?: ObservedStep;
}

const MAX_SILENCE = 3 * MS;

function dutyOf(received: Message, node: NodeId, history: History): Duty | undefined {
  if (received.type === 'transfer' || received.type === 'read')
    return { subject: formatId(received), due: 'prepare', requirement: '7.1' };
  const message = parse(received);
  if (message?.type === 'install')
    return { subject: `epoch ${message.epoch}`, due: 'installed', requirement: '7.16' };
  if (message?.type !== 'yes') return undefined;
  const { prepare, decision, refused } = history.transactions.get(message.tx) ?? {};
  const subject = message.tx;
  if (decision) return { subject, due: decision.message.type, requirement: '7.6', reason: decision.step };
  if (prepare && prepare.step.time < (history.crashes.get(node)?.time ?? 0))
    return { subject, due: 'abort', requirement: '7.13' };
  return refused && { subject, due: 'abort', requirement: '7.4', reason: refused };
}

/** The subject of the duty that a message fulfills, if any. */
function subjectOf({ type, tx, epoch, request }: Message): unknown {
  if (type === 'prepare') return formatId(request);
  if (type === 'installed') return `epoch ${epoch}`;
  return type === 'commit' || type === 'abort' ? tx : undefined;
}

export class Silence {
  /** By node and subject: the first step without a reaction. */
  readonly #since = new Map<string, ObservedStep>();

  /** `history` already has this step. */
  check(step: ObservedStep, history: History): Violation | undefined {
    const { node, event, effects, time } = step;
    if (event.type === 'crash') this.#since.clear();
    const received = event.type === 'request' ? event.request : event.type === 'deliver' && event.message;
    const duty = received ? dutyOf(received, node, history) : undefined;
    if (!duty && this.#since.size === 0) return undefined;
    const key = `${node} ${duty?.subject}`;
    if (duty && !this.#since.has(key)) this.#since.set(key, step);
    for (const effect of effects) {
      if (effect.type === 'send') this.#since.delete(`${node} ${subjectOf(effect.message)}`);
      if (effect.type === 'emit') this.#since.delete(`${node} ${formatId(effect.indication)}`);
    }
    const first = this.#since.get(key);
    if (!received || !duty || !first || time - first.time <= MAX_SILENCE) return undefined;
    const { due, requirement } = duty;
    return {
      rule: 'reacts',
      requirement,
      text: `got ${labelOf(received)} again, and has sent no ${due} for it in ${time - first.time} ms`,
      hint: 'Which condition makes the server ignore it? If it waits for an answer, does it ask again?',
      handlers: [event.type === 'request' ? 'Server.onRequest' : 'Server.onMessage'],
      cause: step,
      named: [duty.reason, first],
      due,
      liveness: true,
    };
  }
}
