/**
 * Each of these rules judges one message by those before it. A text states what the messages show, and guesses no cause. A crash or an
 * install in between is only `named`, so that the picture has it.
 */
import type { Mistake, ObservedStep } from 'harness/author';
import { formatId } from '../../labels.ts';
import { accountsOf, type Balances, type Commit, execute } from '../interface.ts';
import type { History, Sent, Transaction } from './history.ts';
import { LONG, missedRepeat } from './repeats.ts';

type Finding = Omit<Mistake, 'handlers'>;

export interface MessageRule {
  readonly rule: string;
  readonly requirement: string;
  readonly hint: string;
  readonly check: (sent: Sent, transaction: Transaction, history: History) => Finding | undefined;
}

/** A shard's vote ignores an `earlier` message, which was right. `arrival` is the step in which the shard got it. */
function forgot(text: string, earlier: Sent, sent: Sent, history: History, arrival?: ObservedStep): Finding {
  return { text, named: [earlier, arrival, ...history.changesSince(earlier, sent)] };
}

/** The step in which the shard of a vote got a commit. */
function arrivalOf({ message }: Sent<Commit>, vote: Sent, history: History): ObservedStep | undefined {
  return history.transactions.get(message.tx)?.committed.get(vote.message.shard);
}

const COORDINATOR_RULES: readonly MessageRule[] = [
  {
    rule: 'new-name',
    requirement: '7.14',
    hint: 'Can two servers, or one before and after a restart, choose the same name?',
    check(sent, { prepare }, history) {
      const { message, step } = sent;
      if (message.type !== 'prepare') return undefined;
      const isSameNode = step.node === prepare.step.node;
      if (isSameNode && formatId(message.request) === formatId(prepare.message.request)) return undefined;
      const earlier = `${isSameNode ? 'it' : `node ${prepare.step.node}`} has used for ${formatId(prepare.message.request)}`;
      return {
        text: `gave request ${formatId(message.request)} the name ${message.tx}, which ${earlier}`,
        field: 'tx',
        contradicts: prepare,
        named: history.changesSince(prepare, sent),
        quotes: isSameNode ? '7.14' : '7.1',
      };
    },
  },
  {
    rule: 'one-decision',
    requirement: '7.6',
    hint: 'Where does the coordinator look up a decision, and when is it there?',
    check(sent, { decision, committed }, history) {
      const { message, step } = sent;
      if (message.type !== 'commit' && message.type !== 'abort') return undefined;
      if (decision === undefined || decision.message.type === message.type) return undefined;
      // Some coordinators forget a decision once the shards have confirmed it.
      if (committed.has(message.shard)) return undefined;
      const sender = decision.step.node === step.node ? 'its' : `node ${decision.step.node}'s`;
      const text = `sent ${message.type} for ${message.tx} after ${sender} ${decision.message.type}`;
      return { text, contradicts: decision, named: history.changesSince(decision, sent) };
    },
  },
  {
    rule: 'all-votes',
    requirement: '7.3',
    hint: 'A vote can arrive twice, and one server can vote for two shards.',
    check({ message }, { asked, agreed, prepare, refused }) {
      if (message.type !== 'commit') return undefined;
      const missing = [...asked].find((one) => !agreed.has(one));
      if (missing === undefined) return undefined;
      return { text: `committed ${message.tx} without a yes of shard ${missing}`, named: [prepare, refused] };
    },
  },
  {
    rule: 'commits-once',
    requirement: '7.11',
    hint: 'Compare the receipts in the votes with this request.',
    check({ message }, { prepare }, { commits }) {
      if (message.type !== 'commit' || Object.keys(message.writes).length === 0) return undefined;
      const id = formatId(prepare.message.request);
      const first = commits.get(id);
      if (first === undefined || first.message.tx === message.tx) return undefined;
      const text = `committed request ${id} as ${message.tx}, although it has committed as ${first.message.tx}`;
      return { text, contradicts: first };
    },
  },
];

const SHARD_RULES: readonly MessageRule[] = [
  {
    rule: 'only-owner',
    requirement: '7.18',
    hint: 'Did the shard never leave, or is it back after a restart or a late install?',
    check(sent, _transaction, history) {
      const { message, step } = sent;
      const move = message.type === 'yes' ? history.moves.get(message.shard) : undefined;
      if (move === undefined || move.to === step.node) return undefined;
      return {
        text: `voted for shard ${message.shard}, which has moved to node ${move.to}`,
        named: [move, ...history.changesSince(move, sent)],
      };
    },
  },
  {
    rule: 'respects-locks',
    requirement: '7.2',
    hint: 'A lock lasts until the decision of its own transaction arrives.',
    check(sent, { prepare, decision }, history) {
      const { message } = sent;
      if (message.type !== 'yes' || decision !== undefined) return undefined;
      for (const account of Object.keys(message.balances)) {
        const { vote, released } = history.locks.get(account) ?? {};
        if (vote === undefined || released || vote.message.tx === message.tx) continue;
        const holder = history.transactions.get(vote.message.tx);
        const areReads = [prepare, holder?.prepare].every((one) => one?.message.request.type === 'read');
        if (areReads || holder?.decision?.message.type === 'abort') continue;
        const text = `voted yes for ${message.tx} while ${vote.message.tx} has locked ${account}`;
        return forgot(text, vote, sent, history);
      }
      return undefined;
    },
  },
  {
    rule: 'votes-once',
    requirement: '7.9',
    hint: 'A prepare can arrive after its commit.',
    check(sent, { decision, committed }, history) {
      const { message } = sent;
      if (message.type !== 'yes' || decision?.message.type !== 'commit') return undefined;
      const { writes } = decision.message;
      const isOutdated = (account: string): boolean =>
        account in writes && history.writes.get(account)?.message.tx !== message.tx;
      if (!Object.keys(message.balances).some(isOutdated)) return undefined;
      const text = `voted again for ${message.tx}, which has committed`;
      return forgot(text, decision, sent, history, committed.get(message.shard));
    },
  },
  {
    rule: 'latest-balance',
    requirement: '7.5',
    hint: 'Was that commit applied, and has anything overwritten it since?',
    check(sent, { decision }, history) {
      if (sent.message.type !== 'yes' || decision !== undefined) return undefined;
      for (const [account, balance] of Object.entries(sent.message.balances)) {
        const last = history.writes.get(account);
        if (last === undefined || last.message.writes[account] === balance) continue;
        const text = `voted with ${account} ${balance}, but ${last.message.tx} has committed ${last.message.writes[account]}`;
        return { field: 'balances', ...forgot(text, last, sent, history, arrivalOf(last, sent, history)) };
      }
      return undefined;
    },
  },
  {
    rule: 'latest-receipt',
    requirement: '7.10',
    hint: 'Was the receipt kept, and has an older one replaced it?',
    check(sent, { prepare, decision }, history) {
      const { message } = sent;
      const { request } = prepare.message;
      if (message.type !== 'yes' || decision !== undefined || request.type !== 'transfer') return undefined;
      const commit = history.commits.get(formatId(request));
      if (commit === undefined || (message.receipt?.clientSeq ?? 0) >= request.clientSeq) return undefined;
      const shown = message.receipt ? `with receipt ${formatId(message.receipt)}` : 'without a receipt';
      const text = `voted ${shown}, although request ${formatId(request)} has committed`;
      return { field: 'receipt', ...forgot(text, commit, sent, history, arrivalOf(commit, sent, history)) };
    },
  },
  {
    rule: 'repeats-votes',
    requirement: '7.8',
    hint: 'Is the timer still running, also after a restart or a move?',
    check({ message, step }, { prepare }, history) {
      const { locks, lastReturn } = history;
      if (message.type !== 'no' || history.down.size > 0) return undefined;
      for (const account of accountsOf(prepare.message.request, message.shard)) {
        const { vote, released, repeatedAt = 0 } = locks.get(account) ?? {};
        if (!vote || released || step.time < Math.max(repeatedAt, lastReturn) + LONG) continue;
        const text = `keeps ${account} locked for ${vote.message.tx}, but no longer asks for the decision`;
        return { text, named: [vote], ...missedRepeat('yes', step, history) };
      }
      return undefined;
    },
  },
  {
    rule: 'releases-locks',
    requirement: '7.5',
    hint: 'Which lock is still there, and which decision should have released it?',
    check({ message, step }, { prepare, decision }, history) {
      const { locks, lastReturn } = history;
      if (message.type !== 'no' || decision !== undefined) return undefined;
      const accounts = [...new Set(accountsOf(prepare.message.request, message.shard))];
      const known = accounts.flatMap((account) => locks.get(account) ?? []);
      const times = known.map(({ released = step }) => released.time);
      if (step.time < Math.max(lastReturn, ...times) + LONG) return undefined;
      const text = `voted no for ${message.tx}, although no undecided transaction has locked ${accounts.join(' or ')}`;
      // The vote can be due to a lock that should have been released, or to the lock of another account.
      const hasOtherLocks = history.holdersIn(message.shard).length > 0;
      return {
        text,
        named: known.map(({ released }) => released),
        quotes: known.length === 0 ? '7.2' : hasOtherLocks ? null : '7.5',
        liveness: true,
        cause: step,
      };
    },
  },
];

export const MESSAGE_RULES: readonly MessageRule[] = [...COORDINATOR_RULES, ...SHARD_RULES];

/** These compare values, which mean nothing after another wrong step, such as a name that is used twice. */
export const VALUE_RULES: readonly MessageRule[] = [
  {
    rule: 'executes-votes',
    requirement: '7.3',
    hint: 'Each commit of a transaction has the writes that execute returned for its votes.',
    check({ message }, { prepare, agreed, committed, completed }) {
      // A shard ignores the copies of a commit.
      if (message.type !== 'commit' || completed === undefined || committed.has(message.shard))
        return undefined;
      const { request } = prepare.message;
      const balances: Balances = Object.assign({}, ...[...agreed.values()].map((vote) => vote.balances));
      if (!accountsOf(request).every((account) => account in balances)) return undefined;
      const { writes } = execute(request, balances);
      for (const account of accountsOf(request, message.shard)) {
        const actual = message.writes[account] ?? balances[account];
        const expected = writes[account] ?? balances[account];
        if (actual === expected) continue;
        const text = `sent a commit of ${message.tx} that leaves ${account} with ${actual}; its votes give ${expected}`;
        return { text, field: 'writes', named: [completed] };
      }
      return undefined;
    },
  },
];
