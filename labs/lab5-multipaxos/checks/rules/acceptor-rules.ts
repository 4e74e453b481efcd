import { formatValue, type Message, type Mistake, type Rule } from 'harness/author';
import { formatRequest } from '../../../bank-common/format-order.ts';
import { isSameValue, isValue } from '../../../bank-common/values.ts';
import { placeIn } from '../../../paxos-common/messages.ts';
import { NO_PROGRESS, WRONG_LOG } from '../../guarantees.ts';
import { placeOf, type RunHistory, type Sent, type Step } from '../support/history.ts';
import type { Vote } from './node-history.ts';

/** Returns the first mistake among the sent messages of a type. */
function eachSent(
  type: string,
  check: (sent: Sent, step: Step, history: RunHistory) => Mistake | undefined,
): Rule<RunHistory>['check'] {
  return (_, history) => {
    for (const sent of history.now.sent) {
      const mistake = sent.message.type === type ? check(sent, history.now, history) : undefined;
      if (mistake !== undefined) return { effect: sent.effect, ...mistake };
    }
    return undefined;
  };
}

/** Each promise and each vote follows from what the acceptor received, promised and accepted before, and is durable. */
export const ACCEPTOR_RULES: readonly Rule<RunHistory>[] = [
  {
    id: 'promise-answers',
    requirement: '5.26',
    explains: NO_PROGRESS,
    hint: 'Send the promise to the sender of the prepare, with the same round.',
    check: eachSent('promise', ({ to, message }, step) => {
      if (to === step.id || preparesOf(message, step).some(({ from }) => from === to)) return undefined;
      const text = `promised round ${String(message.rnd)} to node ${to}, which has not asked for it`;
      const prepare = received(step, 'prepare');
      const field = prepare && (prepare.from === to ? 'rnd' : 'to');
      return { text, field, handlers: ['Acceptor.handlePrepare'] };
    }),
  },
  {
    id: 'promise-higher',
    requirement: '5.1',
    explains: WRONG_LOG,
    hint: 'Compare the round with one rnd for all slots.',
    check: eachSent('promise', ({ message }, { node }) => {
      const rnd = Number(message.rnd);
      const { answered } = node.acceptor;
      if (rnd >= answered.rnd || answered.life < node.life || node.acceptor.isTimely(message))
        return undefined;
      const text = `promised round ${rnd}, but had promised or accepted round ${answered.rnd}`;
      return { text, named: [answered.step], handlers: ['Acceptor.handlePrepare'] };
    }),
  },
  {
    id: 'promise-once',
    requirement: '5.1',
    explains: [],
    hint: 'An equal round is not higher.',
    check: eachSent('promise', ({ message }, { node }) => {
      const { answered } = node.acceptor;
      if (message.rnd !== answered.rnd || answered.life < node.life || node.acceptor.isTimely(message))
        return undefined;
      return {
        text: `promised round ${answered.rnd}, which it had already promised or accepted`,
        named: [answered.step],
        handlers: ['Acceptor.handlePrepare'],
      };
    }),
  },
  {
    id: 'promise-order',
    requirement: '5.2',
    explains: [],
    hint: 'Filter and sort the votes in each promise.',
    check: eachSent('promise', ({ message }, step) => {
      const first = askedSlots(message, step)[0] ?? 1;
      let previous = first - 1;
      for (const report of Array.isArray(message.slots) ? message.slots : []) {
        const slot = Number(report?.slot);
        if (slot <= previous) {
          const text = `reported slot ${slot} ${slot < first ? `to a prepare of slot ${first}` : `after slot ${previous}`}`;
          return { text, field: 'slots', handlers: ['Acceptor.handlePrepare'] };
        }
        previous = slot;
      }
      return undefined;
    }),
  },
  {
    id: 'promise-reports',
    requirement: '5.2',
    explains: WRONG_LOG,
    hint: 'Keep the last vote of each slot, and report all that the prepare asks for.',
    check: eachSent('promise', ({ message }, step, { options }) => {
      const mistake = wrongReport(message, step, options.nodes.length);
      if (mistake === undefined || mistake.life < step.node.life) return undefined;
      return {
        text: mistake.text,
        field: 'slots',
        named: [mistake.vote?.step],
        handlers: ['Acceptor.handlePrepare'],
      };
    }),
  },
  {
    id: 'vote-in-round',
    requirement: '5.3',
    explains: WRONG_LOG,
    hint: 'A higher round in one slot also stops lower rounds in the others.',
    check: eachSent('learn', ({ message }, { node }) => {
      const rnd = Number(message.rnd);
      const { answered } = node.acceptor;
      if (rnd >= answered.rnd || answered.life < node.life || mayVote(message, node)) return undefined;
      const text = `accepted slot ${String(message.slot)} in round ${rnd}, but had promised or accepted round ${answered.rnd}`;
      return { text, named: [answered.step], handlers: ['Acceptor.handleAccept'] };
    }),
  },
  {
    id: 'learn-answers',
    requirement: '5.26',
    explains: WRONG_LOG,
    hint: 'Return slot, rnd and val as they were in the accept.',
    check: eachSent('learn', ({ message }, step, { options }) => {
      const { id, node, event } = step;
      // A leader may pass its accepts to its own acceptor directly.
      if (Number(message.rnd) % options.nodes.length === id) return undefined;
      const place = placeOf(message);
      const isAnswer =
        event.type === 'deliver' && event.message.type === 'accept' && placeOf(event.message) === place;
      // A replica that lags can vote later, when it knows the replicas of the slot.
      const accepted = isAnswer ? event.message.val : node.accepts.get(place);
      if (isSameValue(accepted, message.val) || isRepeated(message, node)) return undefined;
      const text = `sent a learn for ${formatRequest(message.val)} in slot ${String(message.slot)} and round ${String(message.rnd)}, but received no such accept`;
      const accept = received(step, 'accept');
      const field = accept && (['slot', 'rnd'].find((name) => accept[name] !== message[name]) ?? 'val');
      return { text, field, quotes: null, handlers: ['Acceptor.handleAccept'] };
    }),
  },
  {
    id: 'remembers',
    requirement: '5.33',
    explains: WRONG_LOG,
    hint: 'Store rnd and each vote, and load them in onStart.',
    check(_, { now, options, crashes }) {
      const { node } = now;
      const { answered } = node.acceptor;
      if (node.life === 0) return undefined;
      for (const { message, effect } of now.sent) {
        const { type } = message;
        if (type !== 'promise' && type !== 'learn') continue;
        const rnd = Number(message.rnd);
        const isLower = rnd < answered.rnd && !isRepeated(message, node);
        if (isLower && answered.life < node.life) {
          const what =
            type === 'promise'
              ? `promised round ${rnd}`
              : `accepted slot ${String(message.slot)} in round ${rnd}`;
          const text = `${what} after its restart, although it had promised or accepted round ${answered.rnd}`;
          return { text, handlers: ['Replica.onStart'], effect, named: [answered.step, crashes.get(now.id)] };
        }
        const mistake = type === 'promise' ? wrongReport(message, now, options.nodes.length) : undefined;
        if (mistake !== undefined && mistake.life < node.life) {
          const { text, vote } = mistake;
          return {
            text,
            // A node that still reports a vote may have had the wrong one before its crash, too.
            quotes: mistake.isMissing ? undefined : '5.2',
            handlers: ['Replica.onStart'],
            effect,
            field: 'slots',
            named: [vote?.step, crashes.get(now.id)],
          };
        }
      }
      return undefined;
    },
  },
  {
    id: 'keeps-own-promise',
    requirement: '5.32',
    explains: WRONG_LOG,
    hint: 'Sync your own promise before your proposer counts it, and load it in onStart.',
    check: eachSent('learn', ({ message }, { id, node }, { crashes }) => {
      const own = node.ownPromise;
      const rnd = Number(message.rnd);
      if (own === undefined || own.life === node.life || rnd >= own.rnd || isRepeated(message, node))
        return undefined;
      const text = `accepted slot ${String(message.slot)} in round ${rnd}, but had counted its own promise of round ${own.rnd} before its crash`;
      return { text, handlers: ['Replica.onStart'], named: [own.step, crashes.get(id)] };
    }),
  },
  {
    id: 'sync-before-send',
    requirement: '5.32',
    explains: WRONG_LOG,
    hint: 'Put, sync, then send: a crash may come between any two effects.',
    check({ effects }, { now }) {
      const { acceptor } = now.node;
      for (const { to, message, effect } of now.sent) {
        const { type } = message;
        // A crash also ends what the node has told itself.
        if ((type !== 'promise' && type !== 'learn') || to === now.id) continue;
        if (type === 'promise' && message.rnd === acceptor.answered.rnd) continue;
        const storage = acceptor.storageOf(message, effects.slice(0, effect));
        if (storage === 'synced') continue;
        const text = `sent a ${type} of round ${String(message.rnd)} before it had ${storage === 'put' ? 'synced' : 'stored'} it: a crash loses it`;
        const isPutNow = storage === 'put' && acceptor.storageOf(message, []) === 'none';
        const isNeverSynced = isPutNow && acceptor.storageOf(message, effects) !== 'synced';
        const put = effects.findIndex((one) => one.type === 'put');
        return { text, handlers: [], effect: isNeverSynced ? put : effect, isUnstored: true };
      }
      return undefined;
    },
  },
  {
    id: 'votes-as-replica',
    requirement: '5.43',
    explains: [],
    hint: 'Look up the replicas of the slot before you pass a prepare or an accept to the acceptor.',
    check(_, { now, log }) {
      const { id } = now;
      for (const { message, effect } of now.sent) {
        const { type } = message;
        if (type !== 'promise' && type !== 'learn') continue;
        const slots = type === 'promise' ? askedSlots(message, now) : [Number(message.slot)];
        const [slot = Number.NaN] = slots;
        if (Number.isNaN(slot) || slots.some((one) => log.replicasOf(one).includes(id))) continue;
        const text = `sent a ${type} for slot ${slot}, whose replicas are ${log.replicasOf(slot).join(', ')}`;
        return { text, handlers: ['Replica.onMessage'], effect };
      }
      return undefined;
    },
  },
];

function received({ event }: Step, type: string): Message | undefined {
  return event.type === 'deliver' && event.message.type === type ? event.message : undefined;
}

/** The prepares that a promise may answer. One that is sent in a later step may answer any prepare of its round. */
function preparesOf({ rnd }: Message, { event, node }: Step): readonly Message[] {
  const isAnswer = event.type === 'deliver' && event.message.type === 'prepare' && event.message.crnd === rnd;
  return isAnswer ? [event.message] : (node.prepares.get(Number(rnd)) ?? []);
}

/** The first slots of these prepares, in ascending order. */
function askedSlots(promise: Message, step: Step): number[] {
  return preparesOf(promise, step)
    .map(({ slot }) => Number(slot))
    .sort((a, b) => a - b);
}

/** A learn may be sent long after the vote, for example when several votes are synced together. */
function mayVote(learn: Message, node: Step['node']): boolean {
  return node.acceptor.isTimely(learn) || isRepeated(learn, node);
}

/** An acceptor may send the same learn again. */
function isRepeated(learn: Message, { votes }: Step['node']): boolean {
  const vote = votes.get(Number(learn.slot));
  return vote !== undefined && vote.vrnd === learn.rnd && isSameValue(vote.val, learn.val);
}

/** Names the values only if they differ. */
function formatOldReport(slot: number, report: Pick<Vote, 'vrnd' | 'val'>, last: Vote): string {
  return isSameValue(report.val, last.val)
    ? `reported round ${report.vrnd} for slot ${slot}, but had voted there in round ${last.vrnd}`
    : `reported ${formatRequest(report.val)} of round ${report.vrnd} for slot ${slot}, but had voted for ${formatRequest(last.val)} in round ${last.vrnd}`;
}

/** The first wrong report in a promise, and the life in which the node sent the vote that it should report. */
function wrongReport(
  promise: Message,
  step: Step,
  nodeCount: number,
):
  | {
      readonly text: string;
      readonly life: number;
      readonly vote?: Vote | undefined;
      readonly isMissing?: true;
    }
  | undefined {
  const { rnd, slots } = promise;
  const { node } = step;
  const first = askedSlots(promise, step).at(-1) ?? Number.POSITIVE_INFINITY;
  const reported = new Set<number>();
  for (const report of Array.isArray(slots) ? slots : []) {
    const { slot, vrnd, vval } = (report ?? {}) as { readonly [field: string]: unknown };
    if (typeof slot !== 'number' || typeof vrnd !== 'number' || !isValue(vval)) {
      const text = `reported ${formatValue(report)}, which has no slot, vrnd and vval`;
      return { text, life: node.life };
    }
    reported.add(slot);
    const vote = node.votes.get(slot);
    const isLast =
      vote === undefined ||
      vote.vrnd >= Number(rnd) ||
      vrnd > vote.vrnd ||
      (vrnd === vote.vrnd && isSameValue(vval, vote.val));
    const isOwn = vrnd % nodeCount === step.id && !node.accepts.has(placeIn(slot, vrnd));
    if (isLast && (isOwn || isSameValue(node.accepts.get(placeIn(slot, vrnd)), vval))) continue;
    const text = isLast
      ? `reported ${formatRequest(vval)} of round ${vrnd} for slot ${slot}, but it had received no such accept`
      : formatOldReport(slot, { vrnd, val: vval }, vote);
    return { text, life: vote?.life ?? node.life, vote };
  }
  for (const [slot, vote] of node.votes) {
    const { vrnd, life } = vote;
    // A promise that is sent late lacks the votes since then.
    if (slot < first || reported.has(slot) || vrnd >= Number(rnd)) continue;
    const text = `promised round ${String(rnd)} without reporting slot ${slot}, where it had voted in round ${vrnd}`;
    return { text, life, vote, isMissing: true };
  }
  return undefined;
}
