import { formatValue, type Message, type Mistake, type Rule, type Witness } from 'harness/author';
import { formatRequest } from '../../../bank-common/format-order.ts';
import { isSameValue, isValue } from '../../../bank-common/values.ts';
import { formatPromises } from '../../../paxos-common/format-promises.ts';
import { LINEARIZABILITY, NO_PROGRESS, VALIDITY, WRONG_LOG } from '../../guarantees.ts';
import { ALPHA, quorumOf } from '../interface.ts';
import { placeOf, type RunHistory, type Sent } from '../support/history.ts';
import { MAX_DELAY } from './duty.ts';
import type { Proposal } from './node-history.ts';

/** Returns the first mistake among the new proposals of a step. */
function eachProposal(
  check: (accept: Message, history: RunHistory, earlier: readonly Sent[]) => Mistake | undefined,
): Rule<RunHistory>['check'] {
  return (_, history) => {
    const { proposals } = history.now;
    let i = 0;
    for (const { message, effect } of proposals) {
      const mistake = check(message, history, proposals.slice(0, i++));
      if (mistake !== undefined) return { effect, ...mistake };
    }
    return undefined;
  };
}

/** Each prepare and each accept follows from the promises that the leader received. */
export const LEADER_RULES: readonly Rule<RunHistory>[] = [
  {
    id: 'leader-trusts-itself',
    requirement: '5.27',
    explains: NO_PROGRESS,
    hint: 'Stop leading in onTrust when another node is trusted.',
    check({ time }, { now, options: { ms = 0 } }) {
      // A timer may send what the replica has put off while it led.
      const isPutOff =
        now.event.type === 'timer' && time < (now.node.lostLeadIn?.time ?? -Infinity) + MAX_DELAY * ms;
      if (now.mayLead || isPutOff) return undefined;
      const sent = now.sent.find(({ message }) => message.type === 'prepare' || message.type === 'accept');
      if (sent === undefined) return undefined;
      return {
        text: `sent a message ${sent.message.type}, but does not trust itself`,
        handlers: ['Replica.onTrust'],
        effect: sent.effect,
        named: [now.node.lostLeadIn],
      };
    },
  },
  {
    id: 'own-round',
    requirement: '5.29',
    explains: WRONG_LOG,
    hint: 'Store crnd before you send the prepares, and continue above it after a crash.',
    check(_, { now, options, owners, log, crashes }) {
      const { id, node } = now;
      const count = options.nodes.length;
      const handlers = ['Proposer.increaseCrnd'];
      for (const { message, effect } of now.sent) {
        if (message.type === 'accept') {
          const rnd = Number(message.rnd);
          const owner = owners.get(rnd);
          const isPrepared =
            log.replicasOf(Number(message.slot)).length === 1 ||
            owner?.node === id ||
            now.sent.some((one) => one.message.crnd === rnd);
          if (!isPrepared)
            return {
              text: `sent an accept of round ${rnd}, which it did not prepare`,
              quotes: '5.30',
              handlers,
              effect,
              field: 'rnd',
            };
        }
        if (message.type !== 'prepare') continue;
        const crnd = Number(message.crnd);
        if (crnd < 0 || crnd % count !== id) {
          const text = `prepared round ${crnd}; its rounds are ${id}, ${id + count}, ${id + 2 * count}, …`;
          return { text, handlers, effect, field: 'crnd' };
        }
        const owner = owners.get(crnd);
        if (owner !== undefined && owner.life < node.life) {
          const text = `prepared round ${crnd}, which it had already prepared before its crash`;
          return {
            text,
            handlers: ['Replica.onStart'],
            effect,
            field: 'crnd',
            named: [owner.cause, crashes.get(id)],
          };
        }
      }
      return undefined;
    },
  },
  {
    id: 'to-replicas',
    requirement: '5.26',
    explains: NO_PROGRESS,
    hint: 'Send them to the configuration of the slot, not to all nodes.',
    check(_, { now, log }) {
      for (const { to, message, effect } of now.sent) {
        if (message.type !== 'prepare' && message.type !== 'accept') continue;
        const replicas = log.replicasOf(Number(message.slot));
        if (replicas.includes(to)) continue;
        const sent = `sent a message ${message.type} for slot ${String(message.slot)}`;
        if (Number(message.slot) < 1)
          return { text: `${sent}; the first slot is 1`, quotes: null, handlers: [], effect, field: 'slot' };
        const text = `${sent} to node ${to}; the replicas of this slot are ${replicas.join(', ')}`;
        return { text, handlers: [], effect };
      }
      return undefined;
    },
  },
  {
    id: 'quorum-first',
    requirement: '5.30',
    explains: WRONG_LOG,
    hint: 'Count the promises of the replicas of the slot. A new configuration needs its own phase 1.',
    check: eachProposal((accept, { now, log }) => {
      const replicas = log.replicasOf(Number(accept.slot));
      const promises = now.node.promises.get(Number(accept.rnd));
      const promised = replicas.filter((id) => promises?.has(id));
      const hidden = !now.node.showsOwnPromises && !promised.includes(now.id) ? 1 : 0;
      if (promised.length + hidden >= quorumOf(replicas.length)) return undefined;
      const text = `proposed slot ${String(accept.slot)} in round ${String(accept.rnd)} after ${formatPromises(now.node.promises)}; a quorum is ${quorumOf(replicas.length)} of the replicas ${replicas.join(', ')}`;
      return {
        text,
        handlers: [],
        named: now.node.promisedIn(Number(accept.rnd), [...(promises?.keys() ?? [])]),
      };
    }),
  },
  {
    id: 'one-value',
    requirement: '5.29',
    explains: WRONG_LOG,
    hint: 'Start a new round before you propose another value.',
    check: eachProposal((accept, { proposed, now }, earlier) => {
      const other =
        proposed.get(placeOf(accept)) ??
        earlier.find(({ message }) => placeOf(message) === placeOf(accept))?.message.val;
      if (other === undefined || isSameValue(other, accept.val)) return undefined;
      const text = `proposed ${formatRequest(accept.val)} for slot ${String(accept.slot)} in round ${String(accept.rnd)}, where it had proposed ${formatRequest(other)}`;
      const first = now.node.proposals.find(({ slot, rnd }) => slot === accept.slot && rnd === accept.rnd);
      return { text, handlers: proposerHandlers, contradicts: first && acceptOf(first) };
    }),
  },
  {
    id: 'highest-vrnd',
    requirement: '5.8',
    explains: WRONG_LOG,
    hint: 'Compare vrnd slot by slot. A client’s request only fits into a slot without reports.',
    check: eachProposal((accept, history) => {
      const reported = reportsFor(accept, history);
      if (reported === undefined || reported.isFree || reported.isHighest) return undefined;
      // A leader may know the decision from elsewhere.
      if (isSameValue(history.log.at(Number(accept.slot))?.val, accept.val)) return undefined;
      const { highest } = reported;
      const text = `proposed ${formatRequest(accept.val)} for slot ${String(accept.slot)}; the highest vrnd reported there is ${highest?.vrnd}, for ${formatRequest(highest?.val)}`;
      const { node } = history.now;
      const promises = [...(node.promises.get(Number(accept.rnd)) ?? [])];
      const senders = promises.flatMap(([id, slots]) =>
        slots.get(Number(accept.slot)) === highest ? id : [],
      );
      return {
        text,
        handlers: proposerHandlers,
        field: 'val',
        named: node.promisedIn(Number(accept.rnd), senders),
      };
    }),
  },
  {
    id: 'validity',
    requirement: '5.17',
    explains: [VALIDITY.id, LINEARIZABILITY.id],
    hint: 'Copy clientId, clientSeq, account and transaction from the request.',
    check: eachProposal((accept, history) => {
      const reported = reportsFor(accept, history);
      const { val } = accept;
      if (!isValue(val) || val.noop || reported === undefined || reported.isHighest) return undefined;
      if (!reported.isFree || isSameValue(history.requestOf(val.clientId, val.clientSeq), val))
        return undefined;
      const text = `proposed ${formatRequest(val)} for slot ${formatValue(accept.slot)}, which no client sent like that`;
      return { text, handlers: ['Replica.onRequest'], field: 'val' };
    }),
  },
  {
    // At most ALPHA slots are in flight beyond the decided ones.
    id: 'window',
    requirement: '5.30',
    explains: [],
    hint: 'Stop at adu + ALPHA, also with reported values.',
    check: eachProposal((accept, { log }) => {
      if (Number(accept.slot) <= log.last + ALPHA) return undefined;
      const text = `proposed slot ${String(accept.slot)} when only the slots up to ${log.last} were decided`;
      return { text, handlers: proposerHandlers };
    }),
  },
  {
    id: 'no-gaps',
    requirement: '5.30',
    explains: NO_PROGRESS,
    hint: 'Fill a slot without a value with a no-op.',
    check: eachProposal((accept, history, earlier) => {
      const { log, now } = history;
      if (history.proposed.has(placeOf(accept))) return undefined;
      for (let slot = log.last + 1; slot < Number(accept.slot); slot++) {
        const isProposed =
          now.node.proposed.get(slot)?.rnd === accept.rnd ||
          earlier.some(({ message }) => message.slot === slot);
        if (isProposed || history.isDecided(slot)) continue;
        const text = `proposed slot ${String(accept.slot)} in round ${String(accept.rnd)} before slot ${slot}`;
        return { text, handlers: [] };
      }
      return undefined;
    }),
  },
];

const proposerHandlers = ['Proposer.handlePromise', 'Proposer.propose'];

/** The first accept that a proposal was sent in. */
function acceptOf({ step, slot, rnd }: Proposal): Witness {
  const isAccept = (message: Message): boolean =>
    message.type === 'accept' && message.slot === slot && message.rnd === rnd;
  return { step, effect: step.effects.find((one) => one.type === 'send' && isAccept(one.message)) };
}

/**
 * What the promises of a new proposal's round say about its slot. The leader may use any quorum among them. Undefined for a
 * repeated proposal, and without a quorum.
 */
function reportsFor(accept: Message, { now, log, proposed }: RunHistory) {
  if (proposed.has(placeOf(accept))) return undefined;
  const slot = Number(accept.slot);
  const replicas = log.replicasOf(slot);
  const quorum = quorumOf(replicas.length);
  const promises = now.node.promises.get(Number(accept.rnd));
  const reports = replicas.filter((id) => promises?.has(id)).map((id) => promises?.get(id)?.get(slot));
  // The leader may have used its own promise without a message.
  const isOwnHidden = !now.node.showsOwnPromises && !promises?.has(now.id);
  if (reports.length < quorum || isOwnHidden) return undefined;
  const votes = reports.filter((vote) => vote !== undefined);
  const isHighest = votes.some(
    ({ vrnd, val }) =>
      isSameValue(val, accept.val) &&
      reports.length - votes.filter((other) => other.vrnd > vrnd).length >= quorum,
  );
  const highest = votes.reduce<(typeof votes)[number] | undefined>(
    (best, vote) => (best === undefined || vote.vrnd > best.vrnd ? vote : best),
    undefined,
  );
  return { isFree: reports.length - votes.length >= quorum, isHighest, highest };
}
