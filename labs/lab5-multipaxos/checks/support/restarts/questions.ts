/**
 * What a replica has said, and the questions that a restarted copy of it must answer in the same way. A wrong answer only raises a
 * doubt, which a real run has to confirm. So the questions need no exceptions for unusual designs.
 */
import {
  type Copy,
  type Disk,
  type Effect,
  facade,
  type Message,
  type NodeId,
  type ObservedStep,
  type Questioner,
  restartCopy,
} from 'harness/author';
import { isSameResult } from '../../../../bank-common/bank-model.ts';
import { deposit } from '../../../../bank-common/transactions.ts';
import { fieldsOf, isSameValue, isValue, toResult } from '../../../../bank-common/values.ts';
import { FixedElection } from '../../../../paxos-common/scripted-elections.ts';
import { type Lab5, NO_ROUND, request, type Value } from '../../interface.ts';
import { METHODS, MS, requestOf } from '../../runs.ts';
import { DecidedLog } from '../decided-log.ts';
import type { Past } from './past.ts';

export interface Contradiction {
  /** What the copy has forgotten. */
  readonly subject: 'promise' | 'vote' | 'round' | 'state';
  /** The message that its acceptor answered wrongly. */
  readonly question?: Message;
}

/** What one replica has told the others. */
class Word {
  promised = NO_ROUND;
  prepared = NO_ROUND;
  readonly votes = new Map<number, { readonly rnd: number; readonly val: unknown }>();
  /** The other replicas whose promises (`rnd`) and learns (`rnd/slot`) it has received. */
  readonly heard = new Map<string, Set<NodeId>>();

  /** Returns whether the message says something new. With the promise of only one other replica, an accept relies on its own. */
  add({ type, slot, rnd, crnd, val }: Message): boolean {
    const { promised, prepared } = this;
    const round = Number(rnd);
    const isNewVote = type === 'learn' && round > (this.votes.get(Number(slot))?.rnd ?? NO_ROUND);
    if (isNewVote) this.votes.set(Number(slot), { rnd: round, val });
    if (type === 'promise' || type === 'learn' || (type === 'accept' && this.heard.get(`${rnd}`)?.size === 1))
      this.promised = Math.max(promised, round);
    if (type === 'prepare') this.prepared = Math.max(prepared, Number(crnd));
    return isNewVote || this.promised > promised || this.prepared > prepared;
  }
}

const IDS = [0, 1, 2];
const STRANGER = request(990, 1, 'a', deposit(1));

export class Questions implements Questioner<Contradiction> {
  private readonly words = new Map(IDS.map((id) => [id, new Word()]));
  /** The executed value of each slot, and the proposed value of each `rnd/slot`. */
  private readonly executed = new Map<number, Value>();
  private readonly proposed = new Map<string, unknown>();

  /** The learn that completes a quorum with the replica's own vote in the current handler. */
  private deciding: Message | undefined;

  constructor(private readonly past: Past) {}

  observe({ node, event, effects }: ObservedStep): void {
    const { heard } = this.wordOf(node);
    const got = event.type === 'deliver' ? event.message : undefined;
    const key = got?.type === 'promise' ? `${got.rnd}` : `${got?.rnd}/${got?.slot}`;
    if (event.type === 'deliver' && event.from !== node && (got?.type === 'promise' || got?.type === 'learn'))
      heard.set(key, new Set(heard.get(key)).add(event.from));
    this.deciding = undefined;
    for (const effect of effects) {
      if (effect.type === 'send' && effect.message.type === 'accept')
        this.proposed.set(`${effect.message.rnd}/${effect.message.slot}`, effect.message.val);
      if (effect.type !== 'emit' || effect.indication.type !== 'apply') continue;
      const { slot, val } = effect.indication;
      if (isValue(val)) this.executed.set(Number(slot), val);
      if (got?.type === 'learn' && got.slot === slot && heard.get(key)?.size === 1) this.deciding = got;
    }
  }

  /** What a replica tells itself counts once it acts on it. */
  hear({ node }: ObservedStep, effect: Effect): boolean {
    const word = this.wordOf(node);
    const message = effect.type === 'send' && effect.to !== node ? effect.message : undefined;
    if (message === undefined && effect.type !== 'emit') return false;
    const isNewVote = this.deciding !== undefined && word.add(this.deciding);
    return (message !== undefined && word.add(message)) || isNewVote;
  }

  question(disk: Disk): readonly Contradiction[] {
    const copyUnder = (leader: NodeId): Copy =>
      restartCopy<Lab5>(
        disk,
        (student, env) => new student.Replica(env, facade(new FixedElection(leader), METHODS), MS, IDS),
      );
    return [
      ...this.askAcceptor(copyUnder(-1), disk.node),
      ...this.askLeader(copyUnder(disk.node), disk.node),
    ];
  }

  /** The copy gets a round below its promise, and then high prepares from each slot of its votes on, until it promises. */
  private *askAcceptor(copy: Copy, node: NodeId): Generator<Contradiction> {
    const { promised, prepared, votes } = this.wordOf(node);
    const slots = [...votes.keys()].sort((a, b) => a - b);
    const asked: Message[] = [];
    const ask = (type: string, slot: number, rnd: number): void => {
      const from = rnd % IDS.length;
      const question =
        type === 'prepare' ? { type, from, slot, crnd: rnd } : { type, from, slot, rnd, val: STRANGER };
      asked.push(question);
      copy.deliver(from, question);
    };
    const low = promised - ((promised - 1) % IDS.length === node ? 2 : 1);
    for (const slot of low < 0 ? [] : new Set([restoredSlot(copy) + 1, (slots.at(-1) ?? 0) + 1]))
      for (const type of ['accept', 'prepare']) ask(type, slot, low);
    const high = (Math.max(promised, prepared) + 2) * IDS.length + node + 1;
    const hasPromised = (): boolean => copy.sent('promise').length > 0;
    for (const [i, slot] of slots.entries()) if (!hasPromised()) ask('prepare', slot, high + i * IDS.length);
    copy.runUntil(hasPromised, MS);
    for (const { type, slot, rnd, slots: reports } of copy.sent('learn', 'promise')) {
      const question = asked.find((one) =>
        type === 'learn' ? one.rnd === rnd && one.slot === slot : one.crnd === rnd,
      );
      const isMissing = (one: number): boolean =>
        one >= Number(question?.slot) && !this.isReported(reports, node, one);
      if (question === undefined || (rnd !== low && !slots.some(isMissing))) continue;
      yield { subject: rnd === low ? 'promise' : 'vote', question };
      return;
    }
  }

  /** A later vote may be stored, but not sent yet. */
  private isReported(reports: unknown, node: NodeId, slot: number): boolean {
    const vote = this.wordOf(node).votes.get(slot);
    const { vrnd, vval } = fieldsOf(
      Array.isArray(reports) ? reports.find((one) => one?.slot === slot) : undefined,
    );
    return Number(vrnd) >= Number(vote?.rnd) && isSameValue(vval, this.proposed.get(`${vrnd}/${slot}`));
  }

  /** The copy leads two acceptors without a past, and gets the probes. */
  private *askLeader(copy: Copy, node: NodeId): Generator<Contradiction> {
    const log = new DecidedLog(IDS, IDS);
    const restored = restoredSlot(copy);
    while (log.last < restored && this.executed.has(log.last + 1))
      log.append(this.executed.get(log.last + 1) as Value);
    const { probes } = this.past;
    for (const { clientId, clientSeq, account, transaction } of probes)
      copy.request(clientId, requestOf(clientId, clientSeq, account, transaction));
    copy.runUntil(() => copy.emitted('reply').length >= probes.length, 10 * MS, agree);
    const [prepare] = copy.sent('prepare');
    if (Number(prepare?.crnd) <= this.wordOf(node).prepared) yield { subject: 'round' };
    // Its replies must follow from the real log up to the restored slot, and from what it has executed since.
    for (const { slot, val } of copy.emitted('apply'))
      if (slot === log.last + 1 && isValue(val)) log.append(val);
    const isRight = ({ clientId, clientSeq, result }: Message): boolean => {
      const due = log.resultOf(Number(clientId), Number(clientSeq), log.last);
      const given = toResult(result);
      return due !== undefined && given !== undefined && isSameResult(due, given);
    };
    if (!copy.emitted('reply').every(isRight)) yield { subject: 'state' };
  }

  private wordOf(node: NodeId): Word {
    return this.words.get(node) as Word;
  }
}

function restoredSlot(copy: Copy): number {
  return Number(copy.emitted('state', 'apply').at(-1)?.slot ?? 0);
}

/** The answer of an acceptor without a past. */
function agree(from: NodeId, message: Message): Message | undefined {
  if (message.type === 'accept') return { ...message, type: 'learn', from };
  return message.type === 'prepare'
    ? { type: 'promise', from, to: message.from, rnd: message.crnd, slots: [] }
    : undefined;
}
