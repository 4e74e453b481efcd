/** Rules about replies: a wrong one, an early one, and one that is missing after a decision. */
import { formatValue, type Message, type ObservedStep, type Violation, type Witness } from 'harness/author';
import { formatId, formatOutput } from '../../labels.ts';
import type { Balances, MoveRequest } from '../interface.ts';
import { answerOf, type Output } from '../support/requests.ts';
import { type History, parse } from './history.ts';
import { LONG } from './repeats.ts';

type Finding = Omit<Violation, 'handlers'>;

const handlers = ['Server.onMessage'];

export function findUnreadableReply({ effects }: ObservedStep): Violation | undefined {
  for (let effect = 0; effect < effects.length; effect++) {
    const one = effects[effect];
    if (one?.type !== 'emit' || one.indication.type !== 'reply' || answerOf(one.indication)) continue;
    const text = `emitted ${formatValue(one.indication)}, which no client can read`;
    const hint = 'Compare it with the type Reply in messages.ts.';
    return { rule: 'reply-form', requirement: '7.3', text, hint, handlers, effect };
  }
  return undefined;
}

export class Replies {
  readonly #history: History;
  /** By request: the first reply, unless it is that of a read, which may find newer balances when it is repeated. */
  readonly #first = new Map<string, Witness & { readonly output: Output }>();
  /** By node and request: the first decision that called for a reply, until the node replies. */
  readonly #owed = new Map<
    string,
    { readonly step: ObservedStep; readonly tx: string; readonly isCommit: boolean }
  >();

  /** By request. */
  readonly #moves = new Map<string, MoveRequest>();

  constructor(history: History) {
    this.#history = history;
  }

  findWrong(step: ObservedStep): Violation | undefined {
    for (let effect = 0; effect < step.effects.length; effect++) {
      const one = step.effects[effect];
      if (one?.type !== 'emit' || one.indication.type !== 'reply') continue;
      const answer = answerOf(one.indication);
      if (answer === undefined || effect >= step.done) continue;
      const { output } = answer;
      const finding =
        this.#findOtherResult(formatId(answer), output, { step, effect: one }) ??
        (typeof output === 'string' ? undefined : this.#findLockedRead(output, step));
      if (finding !== undefined) return { handlers, effect, ...finding };
    }
    return undefined;
  }

  /** The history already has this step. */
  findMissing(step: ObservedStep): Violation | undefined {
    const { node, event, effects, time } = step;
    if (event.type === 'crash') this.#owed.clear();
    for (const effect of effects) if (effect.type === 'send') this.#addDebt(step, effect.message);
    for (const effect of effects)
      if (effect.type === 'emit') this.#owed.delete(`${node} ${formatId(effect.indication)}`);
    if (event.type !== 'request') return undefined;
    const id = formatId(event.request);
    const owed = this.#owed.get(`${node} ${id}`);
    if (owed === undefined || time < owed.step.time + LONG) return undefined;
    const decided = owed.isCommit ? `committed ${owed.tx}` : `found the receipt in the votes of ${owed.tx}`;
    return {
      rule: 'replies',
      requirement: owed.isCommit ? '7.3' : '7.11',
      text: `${decided}, but has not replied to request ${id}`,
      hint: 'Does the reply have the clientId and clientSeq of the request?',
      handlers,
      cause: owed.step,
      due: 'reply',
      liveness: true,
    };
  }

  /** After its answer, a move needs only the new owner. The history already has this step. */
  findEarly(step: ObservedStep): Violation | undefined {
    const { node, event, effects } = step;
    if (event.type === 'request' && event.request.type === 'move')
      this.#moves.set(formatId(event.request), event.request as MoveRequest);
    for (let effect = 0; effect < step.done; effect++) {
      const one = effects[effect];
      const move = one?.type === 'emit' ? this.#moves.get(formatId(one.indication)) : undefined;
      if (move === undefined || move.to === node) continue;
      if (this.#history.unconfirmedMove(move.shard)?.message.epoch !== move.epoch) continue;
      const text = `replied moved before the new owner has confirmed that it has shard ${move.shard}`;
      const hint = 'Only an installed for this shard and epoch confirms the move.';
      return {
        rule: 'confirms-first',
        requirement: '7.17',
        text,
        hint,
        handlers,
        effect,
        cause: step,
        liveness: true,
      };
    }
    return undefined;
  }

  #addDebt(step: ObservedStep, sent: Message): void {
    const message = sent.type === 'commit' || sent.type === 'abort' ? parse(sent) : undefined;
    if (message === undefined || !('tx' in message)) return;
    const transaction = this.#history.transactions.get(message.tx);
    if (transaction?.decision?.step !== step || transaction.completed !== step) return;
    if (transaction.refused || transaction.crash) return;
    const { request } = transaction.prepare.message;
    const latest = Math.max(
      ...[...transaction.agreed.values()].map(({ receipt }) => receipt?.clientSeq ?? 0),
    );
    const isCommit = message.type === 'commit';
    const key = `${step.node} ${formatId(request)}`;
    if ((isCommit || latest === request.clientSeq) && !this.#owed.has(key))
      this.#owed.set(key, { step, tx: message.tx, isCommit });
  }

  #findOtherResult(id: string, output: Output, reply: Witness): Finding | undefined {
    const first = this.#first.get(id);
    if (first === undefined && typeof output === 'string') this.#first.set(id, { output, ...reply });
    if (first === undefined || first.output === output) return undefined;
    return {
      rule: 'one-result',
      requirement: '7.11',
      text: `replied ${formatOutput(output)} to request ${id}, whose first reply was ${formatOutput(first.output)}`,
      hint: 'Does each request leave a receipt, and is this the receipt of the same request?',
      field: 'result',
      contradicts: first,
    };
  }

  /** A server answers a read at once, with a balance that a commit on its way replaces. */
  #findLockedRead(balances: Balances, { event }: ObservedStep): Finding | undefined {
    if (event.type !== 'request' || this.#history.commits.has(formatId(event.request))) return undefined;
    for (const [account, balance] of Object.entries(balances)) {
      const { vote, released } = this.#history.locks.get(account) ?? {};
      const commit = this.#history.writes.get(account);
      if (!vote || released || commit?.message.tx !== vote.message.tx) continue;
      if (commit.message.writes[account] === balance) continue;
      return {
        rule: 'reads-with-locks',
        requirement: '7.1',
        text: `answered a read of ${account} without a transaction, while ${vote.message.tx} has locked it`,
        hint: 'A read needs locks too, even at the owner of its accounts.',
        named: [vote, commit],
      };
    }
    return undefined;
  }
}
