/** What a server owes for a message or a request that it has got. */
import type { Message, NodeId, ObservedStep, Violation } from 'harness/author';
import labelOf, { formatId, isRequest } from '../../labels.ts';
import { accountsOf, type MoveRequest, type Prepare, type Shard, shardsOf, type Yes } from '../interface.ts';
import { type History, type Lock, parse } from './history.ts';
import { LONG, missedRepeat } from './repeats.ts';

/** The arrivals of a message or a request to which its receiver has not reacted. */
export interface Unanswered {
  readonly message: Message;
  readonly first: ObservedStep;
  readonly last: ObservedStep;
  /** For a yes: its transaction was open when it first arrived. */
  readonly wasOpen: boolean;
}

/** Unless a duty has a `cause`, the last arrival should have fulfilled it. */
export interface Duty extends Pick<Violation, 'text' | 'quotes' | 'due' | 'cause' | 'named'> {
  readonly requirement: string;
  /** When it arose, if that was after the first arrival. */
  readonly since?: number;
  /** A timer fulfills it. */
  readonly isRepeat?: boolean;
}

/** A message that a server gets from `peer`, and its reaction to `peer`, have the same subject. */
export function subjectOf(message: Message, peer: NodeId, isReaction: boolean): string | undefined {
  const { type, tx, shard, epoch, request } = message;
  if (!isReaction) {
    if (type === 'transfer' || type === 'read') return formatId(message);
    if (type === 'move') return `move ${shard} ${epoch}`;
    if (type === 'prepare') return `vote ${tx} ${shard}`;
    if (type === 'install') return `install ${shard} ${epoch}`;
    return type === 'yes' ? `${tx} ${shard} ${peer}` : undefined;
  }
  if (type === 'prepare') return formatId(request);
  if (type === 'install') return `move ${shard} ${epoch}`;
  if (type === 'yes' || type === 'no') return `vote ${tx} ${shard}`;
  if (type === 'installed') return `install ${shard} ${epoch}`;
  return type === 'commit' || type === 'abort' ? `${tx} ${shard} ${peer}` : undefined;
}

export function dutyOf(unanswered: Unanswered, history: History, nodes: readonly NodeId[]): Duty | undefined {
  const { message: received, last } = unanswered;
  const owns = (shard: Shard): boolean =>
    history.ownerOf(shard, nodes) === last.node && !history.unconfirmedMove(shard);
  if (isRequest(received))
    return received.type === 'move'
      ? dutyOfMove(received, last, owns(received.shard), history)
      : dutyOfRequest(received, last, history);
  const message = parse(received);
  if (message?.type === 'yes') return dutyOfYes(message, unanswered, history);
  if (message?.type === 'prepare')
    return owns(message.shard) ? dutyOfOwner(message, last, history) : undefined;
  return message?.type === 'install' ? missing('installed', message, '7.16') : undefined;
}

function missing(due: string, received: Message, requirement: string): Duty {
  return { text: `got ${labelOf(received)}, but has sent no ${due} for it`, due, requirement };
}

/** A server may ignore the copies of a request while its transaction is open. */
function dutyOfRequest(request: Message, last: ObservedStep, history: History): Duty | undefined {
  const attempt = history.lastAttempt(last.node, request);
  if (attempt === undefined) return missing('prepare', request, '7.1');
  const end = history.endOf(attempt);
  if (end !== undefined) {
    const isUndecided = attempt.completed && !attempt.decision && !attempt.crash;
    return isUndecided ? undefined : { since: end.time, ...missing('prepare', request, '7.1') };
  }
  const { prepare, asked, agreed, silent } = attempt;
  const { tx, request: opened } = prepare.message;
  const shard = shardsOf(opened).find((one) => !agreed.has(one));
  if (shard === undefined) return undefined;
  if (!asked.has(shard)) {
    const text = `opened ${tx}, but has sent no prepare for shard ${shard}`;
    return { text, requirement: '7.1', due: 'prepare', cause: prepare.step };
  }
  // If the owner has the prepare, the vote is its duty.
  const arrival = silent.get(shard);
  if (history.down.size > 0 || (arrival && arrival.time > history.lastReturn && !history.moves.has(shard)))
    return undefined;
  const text = `has no vote of shard ${shard} for ${tx}, but does not repeat its prepare`;
  return {
    text,
    requirement: '7.7',
    named: [prepare],
    isRepeat: true,
    ...missedRepeat('prepare', last, history),
  };
}

function dutyOfMove(
  move: MoveRequest,
  last: ObservedStep,
  isOwner: boolean,
  history: History,
): Duty | undefined {
  const since = history.lastReturn;
  const epoch = history.epochOf(last.node, move.shard);
  if (move.epoch <= epoch) {
    const text = `got shard ${move.shard} in epoch ${epoch}, but does not reply to ${labelOf(move)}`;
    return { text, requirement: '7.17', due: 'reply', since };
  }
  // In some designs, a move waits for the shard's locks.
  return isOwner && history.holdersIn(move.shard).length === 0
    ? { since, ...missing('install', move, '7.15') }
    : undefined;
}

function dutyOfOwner(prepare: Prepare, last: ObservedStep, history: History): Duty | undefined {
  const { tx, shard, request } = prepare;
  const transaction = history.transactions.get(tx);
  if (transaction === undefined || history.endOf(transaction) || transaction.agreed.has(shard))
    return undefined;
  // The shard may have arrived after the prepare.
  if (last.time < history.lastReturn) return undefined;
  const accounts = accountsOf(request, shard);
  const releases = accounts.map((account) => history.locks.get(account)?.released?.time ?? 0);
  const since = Math.max(history.lastReturn, ...releases);
  const holder = history.holdersIn(shard).find(({ balances }) => accounts.some((one) => one in balances));
  if (holder?.tx === tx) {
    const text = `has locked ${accounts.join(' and ')} for ${tx}, but does not repeat its yes`;
    return { text, requirement: '7.8', since, isRepeat: true, ...missedRepeat('yes', last, history) };
  }
  if (holder !== undefined) {
    // Wound-wait has a cycle until its wound arrives, and only one shard of the cycle sends that.
    if (history.hasOwnMessages || !waitsFor(holder.tx, tx, history)) return undefined;
    const text = `does not vote on ${labelOf(prepare)}, so ${tx} and ${holder.tx} wait for each other`;
    // A timeout may still break the cycle.
    return {
      text,
      requirement: '7.2',
      due: 'no',
      since: Math.max(since, transaction.prepare.step.time) + LONG,
    };
  }
  // In some designs, a shard takes no new lock while its move waits for the others.
  const isAsking = ({ vote, released, repeatedAt }: Lock): boolean =>
    vote.message.shard === shard && !released && last.time < repeatedAt + LONG;
  if ([...history.locks.values()].some(isAsking)) return undefined;
  const move = history.moves.get(shard);
  if (move === undefined) {
    const text = `owns shard ${shard}, but does not vote on ${labelOf(prepare)}`;
    return { text, requirement: '7.2', due: 'yes', since, named: [history.crashes.get(last.node)] };
  }
  const text = `got shard ${shard} in epoch ${move.message.epoch}, but does not vote for it, so the shard has no owner`;
  const named = [move, ...history.changesSince(move, { ...move, step: last })];
  // Any requirement about moves can lose a shard.
  return { text, requirement: '7.16', quotes: null, due: 'yes', since, named };
}

/** Whether a transaction waits for a lock of `other`, directly or through further ones. Other designs may wait, but not in a cycle. */
function waitsFor(tx: string, other: string, history: History, seen: readonly string[] = []): boolean {
  const transaction = history.transactions.get(tx);
  if (transaction === undefined || history.endOf(transaction) || seen.includes(tx)) return false;
  const wanted = [...transaction.silent.keys()].flatMap((shard) =>
    accountsOf(transaction.prepare.message.request, shard),
  );
  return wanted.some((account) => {
    const lock = history.locks.get(account);
    if (lock === undefined || lock.released) return false;
    const holder = lock.vote.message.tx;
    return holder === other || waitsFor(holder, other, history, seen.concat(tx));
  });
}

/** A yes is owed the decision: in the step that ends its transaction, or at once if it arrives after that. */
function dutyOfYes(vote: Yes, { wasOpen, last }: Unanswered, history: History): Duty | undefined {
  const { tx, shard } = vote;
  const transaction = history.transactions.get(tx);
  const end = transaction && history.endOf(transaction);
  if (!end || transaction.prepare.step.node !== last.node) return undefined;
  // A copy of the vote needs no answer once the shard has the decision.
  if (!history.holdersIn(shard).some((holder) => holder.tx === tx)) return undefined;
  const { refused, completed, decision, asksAfterNo } = transaction;
  const due = decision?.message.type ?? (end === completed ? 'commit' : 'abort');
  const atEnd = { due, cause: end, since: end.time };
  if (end === refused && (wasOpen || (asksAfterNo && !decision)))
    return {
      text: `got a no for ${tx}, but has sent no abort for shard ${shard}`,
      requirement: '7.4',
      ...atEnd,
    };
  if (end === completed && (wasOpen || !decision)) {
    const text = `has a yes of each shard for ${tx}, but has sent no decision for shard ${shard}`;
    return { text, requirement: '7.3', ...atEnd };
  }
  const text = `does not answer ${labelOf(vote)} with ${due}, so shard ${shard} keeps its lock`;
  return { text, requirement: '7.6', due, named: [end], since: end.time };
}
