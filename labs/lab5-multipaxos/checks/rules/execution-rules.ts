import { formatValue, type Message, type Mistake, type ObservedStep, type Rule } from 'harness/author';
import { formatResult, isSameResult } from '../../../bank-common/bank-model.ts';
import { formatRequest, formatRequestId } from '../../../bank-common/format-order.ts';
import { unreadableResult } from '../../../bank-common/reply-form.ts';
import { isSameValue, isValue, toResult } from '../../../bank-common/values.ts';
import { LINEARIZABILITY, NO_PROGRESS, WRONG_LOG, WRONG_STATE } from '../../guarantees.ts';
import type { Value } from '../interface.ts';
import type { RunHistory, Step } from '../support/history.ts';

/** The text of a mistake, alone or with details. */
type Found = string | Omit<Mistake, 'handlers'> | undefined;

/** Returns the first mistake among the indications of a type. */
function eachEmitted(
  type: string,
  check: (indication: Message, history: RunHistory, executed: number) => Found,
  explain: (indication: Message, history: RunHistory) => Partial<Mistake> = () => ({}),
): Rule<RunHistory>['check'] {
  return (_, history): Mistake | undefined => {
    for (const { indication, effect, executed } of history.now.emitted) {
      const found = indication.type === type ? check(indication, history, executed) : undefined;
      if (found === undefined) continue;
      const mistake = typeof found === 'string' ? { text: found } : found;
      return { handlers: [], effect, ...mistake, ...explain(indication, history) };
    }
    return undefined;
  };
}

/** Replicas execute the decided log, and clients get its results. */
export const EXECUTION_RULES: readonly Rule<RunHistory>[] = [
  {
    id: 'state',
    requirement: '5.25',
    explains: WRONG_LOG,
    hint: 'Store and send balances, sessions and slot together, as of one slot.',
    check: eachEmitted(
      'state',
      ({ slot, accounts }, { log, now }, executed) => {
        if (typeof slot !== 'number' || !Array.isArray(accounts))
          return {
            text: 'emitted a state without slot or accounts',
            field: typeof slot === 'number' ? 'accounts' : 'slot',
          };
        if (slot > log.last)
          return {
            text: `continued from a state after slot ${slot}, but only ${log.last} ${log.last === 1 ? 'slot is' : 'slots are'} decided`,
            field: 'slot',
          };
        if (slot < executed)
          return {
            text: `continued from a state after slot ${slot}, but had executed slot ${executed}`,
            quotes: '5.24',
            named: [now.node.executedIn.get(executed)],
          };
        const wrong = wrongBalance(log.balancesAfter(slot), accounts);
        return (
          wrong && { text: `continued from a state after slot ${slot} with ${wrong}`, field: 'accounts' }
        );
      },
      (_, { now }) => (now.event.type === 'deliver' ? { handlers: ['StateMachine.restore'] } : {}),
    ),
  },
  {
    id: 'announces-state',
    requirement: '5.25',
    explains: [],
    hint: 'Emit the state in onStart, after you have loaded it.',
    check: eachEmitted(
      'apply',
      ({ slot }, { now }, executed) =>
        skipsState(now, executed, slot)
          ? `continued with slot ${formatValue(slot)} after its crash, but emitted no state`
          : undefined,
      (_, { now, crashes }) => ({
        effect: -1,
        handlers: ['Replica.onStart'],
        due: 'state',
        named: [crashes.get(now.id)],
      }),
    ),
  },
  {
    id: 'in-order',
    requirement: '5.24',
    explains: WRONG_LOG,
    hint: 'Execute up to the first gap, and keep later decisions until it is filled.',
    check: eachEmitted('apply', ({ slot, val }, { log, now }, executed) => {
      if (slot === executed + 1 || skipsState(now, executed, slot)) return undefined;
      // With the value of the next slot, only its number is wrong.
      const field = isSameValue(log.at(executed + 1)?.val, val) ? 'slot' : undefined;
      const text = `emitted apply for slot ${formatValue(slot)}, but slot ${executed + 1} is next`;
      return { text, field, named: [now.node.executedIn.get(executed)] };
    }),
  },
  {
    id: 'decided-first',
    requirement: '5.23',
    explains: WRONG_LOG,
    hint: 'Count votes slot by slot, of one round, and of the replicas of the slot.',
    check: eachEmitted(
      'apply',
      ({ slot, val }, { log }) => {
        const decided = log.at(Number(slot));
        if (decided !== undefined && isSameValue(decided.val, val)) return undefined;
        return decided === undefined
          ? {
              text: `executed ${formatRequest(val)} in slot ${formatValue(slot)} before a quorum of the replicas ${log.replicasOf(log.last + 1).join(', ')} had sent learns of one round for slot ${log.last + 1}`,
              field: 'val',
            }
          : {
              text: `executed ${formatRequest(val)} in slot ${formatValue(slot)}, where ${formatRequest(decided.val)} was decided`,
              field: 'val',
            };
      },
      (_, { now: { event } }) =>
        event.type === 'deliver' && event.message.type === 'learn'
          ? { handlers: ['Learner.handleLearn'] }
          : {},
    ),
  },
  {
    // A request that is decided in two slots takes effect once.
    id: 'once',
    requirement: '5.18',
    explains: WRONG_STATE,
    hint: 'Compare clientSeq with the client’s last request when you execute a slot, not only when a request arrives.',
    check: eachEmitted('apply', ({ slot, val, result }, { log, now }) => {
      const decided = log.at(Number(slot));
      if (decided?.repeats !== 'this' || !isSameValue(decided.val, val)) return undefined;
      const what = `executed ${formatRequest(val)} again in slot ${formatValue(slot)}`;
      const wrong = wrongResult(decided.result, result, what);
      return wrong && { ...wrong, named: [firstExecution(now, (other) => isSameValue(other, val))] };
    }),
  },
  {
    // A request that is older than the client’s last executed one has no result.
    id: 'outdated',
    requirement: '5.19',
    explains: WRONG_STATE,
    hint: 'Compare clientSeq with the client’s last request when you execute a slot.',
    check: eachEmitted('apply', ({ slot, val, result }, { log, now }) =>
      log.at(Number(slot))?.repeats === 'later' && toResult(result)?.ok
        ? {
            text: `executed ${formatRequest(val)} in slot ${formatValue(slot)} with a result, after a later request of this client`,
            field: 'result',
            named: [
              firstExecution(
                now,
                (other) => isValue(val) && other.clientId === val.clientId && other.clientSeq > val.clientSeq,
              ),
            ],
          }
        : undefined,
    ),
  },
  {
    id: 'result',
    requirement: '5.24',
    explains: WRONG_STATE,
    hint: 'A result follows from the request and the earlier slots alone.',
    check: eachEmitted('apply', ({ slot, val, result }, { log }) => {
      const decided = log.at(Number(slot));
      if (decided === undefined || decided.repeats !== undefined || !isSameValue(decided.val, val))
        return undefined;
      const wrong = wrongResult(
        decided.result,
        result,
        `executed ${formatRequest(val)} in slot ${formatValue(slot)}`,
      );
      // Of two different results, either the bank or its state is wrong.
      return wrong && decided.result && toResult(result) ? { ...wrong, quotes: null } : wrong;
    }),
  },
  {
    // Replicas keep the log until all of them have executed it.
    id: 'keeps-log',
    requirement: '5.36',
    explains: [],
    hint: 'Forget the minimum of the slots that all replicas have executed. A silent replica counts as 0.',
    check: eachEmitted(
      'state',
      ({ slot }, history, executed) => {
        const { id, event } = history.now;
        if (event.type !== 'deliver') return undefined;
        // The answer to an old message may be a state: the replica has executed more since, so its log was free to go.
        const isOutdated = history.originOf(event.message)?.receiver !== executed;
        const isNew = !history.log.isReplicaFrom(executed + 1, id);
        if (isOutdated || isNew || history.node(event.from).skipped.has(executed + 1)) return undefined;
        return `received the state after slot ${formatValue(slot)} from node ${event.from} instead of the log after slot ${executed}`;
      },
      lostLog,
    ),
  },
  {
    // A read without a slot reflects all requests that were answered before it.
    id: 'read-fresh',
    requirement: '5.22',
    explains: [LINEARIZABILITY.id],
    hint: 'Another leader may have changed the balance. Give the read a slot.',
    check: eachEmitted('reply', ({ clientId, clientSeq }, history) => {
      const [client, seq] = [Number(clientId), Number(clientSeq)];
      const { log, now } = history;
      const answer = history.answeredBefore.get(`${client}/${seq}`);
      const needed = answer?.slot ?? 0;
      // A node that has not asked the others can only answer from its own state.
      if (
        now.event.type !== 'request' ||
        Math.max(now.executed, now.node.everExecuted) >= needed ||
        log.resultOf(client, seq, log.last) !== undefined
      )
        return undefined;
      const text = `answered request ${formatRequestId(client, seq)} from its state after slot ${now.executed}, but the request in slot ${needed} had been answered before`;
      return { text, named: [answer?.step] };
    }),
  },
  {
    id: 'reply-form',
    requirement: '5.17',
    explains: NO_PROGRESS,
    hint: 'A reply has the result that the bank returned.',
    check: eachEmitted('reply', (reply, { latest }) =>
      reply.clientSeq === latest.get(Number(reply.clientId)) ? unreadableResult(reply) : undefined,
    ),
  },
  {
    id: 'reply-executed',
    requirement: '5.17',
    explains: WRONG_STATE,
    hint: 'Answer when you execute the slot, and keep the result for a repeated request.',
    check: eachEmitted('reply', ({ clientId, clientSeq, result }, history) => {
      const { log } = history;
      // A read needs no slot, and a client ignores the answers to its earlier requests.
      const isRead = history.requestOf(Number(clientId), Number(clientSeq))?.transaction.type === 'balance';
      if (isRead || Number(clientSeq) < (history.latest.get(Number(clientId)) ?? 0)) return undefined;
      const due = log.resultOf(Number(clientId), Number(clientSeq), log.last);
      const request = `request ${formatRequestId(clientId, clientSeq)}`;
      if (due === undefined) return `answered ${request} before its slot and all earlier ones were decided`;
      return wrongResult(due, result, `answered ${request}`);
    }),
  },
  {
    id: 'redirect-form',
    requirement: '5.20',
    explains: NO_PROGRESS,
    hint: 'Use the id that election.leader() returns.',
    check: eachEmitted('redirect', ({ clientId, leader }, { options, now }) => {
      if (leader === -1) return undefined;
      const redirected = `redirected client ${formatValue(clientId)} to ${formatValue(leader)}`;
      if (!options.nodes.some((id) => id === leader)) return { text: redirected, field: 'leader' };
      // A timer may emit a redirect that the replica has put off while it knew a leader.
      return now.hasNoLeader && now.event.type !== 'timer'
        ? { text: `${redirected}, but trusts no node; expected -1`, field: 'leader' }
        : undefined;
    }),
  },
];

/** The receiver may have forgotten a slot that it had executed. Otherwise, the sender forgot or ignored its log. */
function lostLog(_: Message, history: RunHistory): Partial<Mistake> {
  const { node, event, emitted } = history.now;
  const slot = (emitted[0]?.executed ?? node.executed) + 1;
  const decided = history.log.at(slot);
  if (event.type !== 'deliver' || decided === undefined) return {};
  const sender = history.node(event.from);
  const own = node.executedIn.get(slot);
  const cause = own ?? sender.executedIn.get(slot);
  const effect = cause?.effects.findIndex((one) => one.type === 'emit' && one.indication.slot === slot) ?? -1;
  const handlers = ['CatchUp.sendMissing'];
  return cause === undefined ? { handlers } : { handlers, cause, effect };
}

/** The first step in which the node executed such a value. */
function firstExecution({ node }: Step, matches: (val: Value) => boolean): ObservedStep | undefined {
  return [...node.executedIn.values()].find(({ effects }) =>
    effects.some((one) => one.type === 'emit' && isValue(one.indication.val) && matches(one.indication.val)),
  );
}

function wrongResult(
  due: Parameters<typeof formatResult>[0] | undefined,
  given: unknown,
  what: string,
): Pick<Mistake, 'text' | 'field'> | undefined {
  const result = toResult(given);
  const isRight = due === undefined || result === undefined ? due === result : isSameResult(due, result);
  if (isRight) return undefined;
  // A value that isn't a `Result` is compared with all fields of the right one.
  const [was, format] = result ? [formatResult(result), formatResult] : [formatValue(given), formatValue];
  const actual = given === undefined ? 'without a result' : `with the result ${was}`;
  return {
    text: `${what} ${actual}; expected ${due === undefined ? 'no result' : format(due)}`,
    field: 'result',
  };
}

function wrongBalance(due: ReadonlyMap<string, number>, accounts: readonly unknown[]): string | undefined {
  const given = new Map(accounts.filter(isBalance));
  for (const account of [...due.keys(), ...given.keys()]) {
    const balance = given.get(account) ?? 0;
    if (balance !== (due.get(account) ?? 0))
      return `balance ${balance} of ${formatValue(account)}; expected ${due.get(account) ?? 0}`;
  }
  return undefined;
}

function isBalance(entry: unknown): entry is readonly [string, number] {
  return Array.isArray(entry) && typeof entry[0] === 'string' && typeof entry[1] === 'number';
}

/** Whether a restarted replica continues after slot 1 without having emitted its state. That alone says nothing about its order. */
function skipsState({ node }: RunHistory['now'], executed: number, slot: unknown): boolean {
  return node.life > 0 && executed === 0 && Number(slot) > 1;
}
