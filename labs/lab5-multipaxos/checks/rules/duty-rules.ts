import { formatNodes, type Message, type ObservedStep, type Rule } from 'harness/author';
import { formatRequest, formatRequestId } from '../../../bank-common/format-order.ts';
import { isSameValue, isValue } from '../../../bank-common/values.ts';
import type { Duty } from '../../../paxos-common/duties.ts';
import { placeIn, roundOf } from '../../../paxos-common/messages.ts';
import { NO_PROGRESS } from '../../guarantees.ts';
import { ALPHA, quorumOf } from '../interface.ts';
import type { RunHistory } from '../support/history.ts';
import { inTime } from './duty.ts';

/** A backoff of 20 times `ms` is accepted, twice the handout's. The rest is for drifting clocks. */
const MAX_WAIT = 24;

/**
 * Steps that a replica must take. A missing one explains why a run makes no progress. Where messages, storage and indications
 * can't show whether a step was due, nothing is reported.
 */
export const ACCEPTOR_DUTIES: readonly Rule<RunHistory>[] = [
  {
    id: 'answers-prepare',
    requirement: '5.1',
    explains: NO_PROGRESS,
    hint: 'Only the rounds that it promised or accepted count.',
    check: inTime((step, history) => dutyToAnswer('prepare', step, history)),
  },
  {
    id: 'answers-accept',
    requirement: '5.3',
    explains: NO_PROGRESS,
    hint: 'A round that is equal to the promised one is accepted.',
    check: inTime((step, history) => dutyToAnswer('accept', step, history)),
  },
];

/** These begin only in a step before or after which the node trusts itself. */
export const LEADER_DUTIES: readonly Rule<RunHistory>[] = [
  {
    id: 'redirects-waiting',
    requirement: '5.21',
    explains: NO_PROGRESS,
    hint: 'Keep the requests that are neither answered nor redirected.',
    check: inTime((_, history) => {
      const { id, node, leader, emitted } = history.now;
      if (node.leader !== id || leader === id) return undefined;
      const waiting = history.waitingClient();
      if (waiting === undefined) return undefined;
      const text = `lost the lead, and did not redirect ${formatRequest(history.requestOf(...waiting))}, which waits for an answer`;
      const [clientId, clientSeq] = waiting;
      const other = emitted.find(
        ({ indication }) => indication.type === 'redirect' && indication.clientId === clientId,
      );
      const request = node.requestedIn.get(`${clientId}/${clientSeq}`);
      const isEndedBy = (): boolean => history.now.leader === id || isServed(history, clientId, clientSeq);
      if (other === undefined || request === undefined)
        return { text, isEndedBy, handlers: ['Replica.onTrust'], due: 'redirect', named: [request] };
      // It redirects another request of the client, so it has not kept this one.
      const otherId = formatRequestId(clientId, other.indication.clientSeq);
      return {
        text: `${text}; it redirected ${otherId} instead`,
        isEndedBy,
        handlers: ['Replica.onRequest'],
        effect: other.effect,
        field: 'clientSeq',
        named: [request, node.requestedIn.get(otherId)],
      };
    }),
  },
  {
    id: 'starts-phase-1',
    requirement: '5.28',
    explains: NO_PROGRESS,
    hint: 'Start a new round each time that the replica becomes the leader: in onTrust, and in onStart.',
    check: inTime((_, history) => {
      const { now, log } = history;
      const { id, node, event, executed, leader } = now;
      if (leader !== id || !staysReplica(history) || (node.leader === id && event.type !== 'start'))
        return undefined;
      // A single replica needs no messages.
      const isEndedBy = (): boolean =>
        history.now.leader !== id ||
        log.replicasOf(executed + 1).length === 1 ||
        history.now.sent.some(({ message }) => message.type === 'prepare');
      if (isEndedBy()) return undefined;
      const text = 'began to trust itself, but sent no prepare after that';
      const handler = event.type === 'start' ? 'Replica.onStart' : 'Replica.onTrust';
      return { text, isEndedBy, handlers: [handler], due: 'prepare' };
    }),
  },
  {
    id: 'proposes-reported',
    requirement: '5.30',
    explains: NO_PROGRESS,
    hint: 'Send the accepts that handlePromise returns, as far as the window reaches.',
    check: inTime((_, history) => {
      const { id, node, event, leader, sent } = history.now;
      if (leader !== id || event.type !== 'deliver' || event.message.type !== 'promise') return undefined;
      if (event.message.rnd !== node.crnd || !staysReplica(history)) return undefined;
      if (promisesToSpare(history) !== 0) return undefined;
      const promises = [...(node.promises.get(node.crnd) ?? [])];
      // With a promise of its own that no message shows, it had a quorum before the last one.
      if (!node.showsOwnPromises && !promises.some(([from]) => from === id)) promises.pop();
      const reported = Math.max(0, ...promises.flatMap(([, slots]) => [...slots.keys()]));
      for (let slot = node.executed + 1; slot <= Math.min(reported, node.executed + ALPHA); slot++) {
        if (!history.log.isSameConfiguration(node.executed + 1, slot)) break;
        if (sent.some(({ message }) => message.type === 'accept' && message.slot === slot)) continue;
        if (history.isDecided(slot) || node.proposed.get(slot)?.rnd === node.crnd) continue;
        const text = `did not propose slot ${slot}, although a quorum has promised round ${node.crnd} and reported slots up to ${reported}`;
        const isEndedBy = inRound(
          history,
          () =>
            node.mayHaveGivenUp ||
            history.isDecided(slot) ||
            history.now.proposals.some(({ message }) => message.slot === slot),
        );
        const named = node.promisedIn(node.crnd, history.options.nodes);
        return { text, isEndedBy, handlers: [], due: 'accept', named };
      }
      return undefined;
    }),
  },
  {
    id: 'executes-next',
    requirement: '5.24',
    explains: NO_PROGRESS,
    hint: 'Pass each learn to the learner, and execute its decision.',
    check: inTime((_, history) => {
      const { now, log } = history;
      const { id, node, event, leader, emitted } = now;
      if (leader !== id || event.type !== 'deliver' || event.message.type !== 'learn') return undefined;
      const slot = node.executed + 1;
      if (event.message.slot !== slot || event.message.rnd !== node.crnd || !staysReplica(history))
        return undefined;
      const replicas = log.replicasOf(slot);
      const acceptors = replicas.filter((one) => node.learns.get(placeIn(slot, node.crnd))?.has(one));
      if (acceptors.length < quorumOf(replicas.length)) return undefined;
      if (emitted.some(({ indication }) => indication.type === 'apply' || indication.type === 'state'))
        return undefined;
      const text = `did not execute slot ${slot}, although ${formatNodes(acceptors)} have accepted it in round ${node.crnd}`;
      const isEndedBy = inRound(history, () => node.mayHaveGivenUp || history.now.executed >= slot);
      return {
        text,
        isEndedBy,
        handlers: [],
        due: 'apply',
        quotes: '5.24',
        named: node.learnedIn(slot, node.crnd, acceptors),
      };
    }),
  },
  {
    id: 'answers-again',
    requirement: '5.18',
    explains: NO_PROGRESS,
    hint: 'Remember the result of each client’s last request.',
    check: inTime((_, history) => {
      const { now, log } = history;
      const { id, node, event, leader, emitted } = now;
      if (leader !== id || event.type !== 'request' || event.request.type !== 'request') return undefined;
      if (!staysReplica(history) || promisesToSpare(history) < 0 || node.mayHaveGivenUp) return undefined;
      const clientId = Number(event.request.clientId);
      const clientSeq = Number(event.request.clientSeq);
      if (log.session(clientId)?.clientSeq !== clientSeq) return undefined;
      // A client that has sent a later request knows this answer.
      if ((node.waiting.get(clientId) ?? 0) > clientSeq) return undefined;
      if (log.resultOf(clientId, clientSeq, node.executed) === undefined) return undefined;
      if (emitted.some(({ indication }) => indication.type === 'reply' && indication.clientId === clientId))
        return undefined;
      const text = `did not answer ${formatRequest(history.requestOf(clientId, clientSeq))}, which it had executed`;
      const named = [node.executedIn.get(log.session(clientId)?.slot ?? 0)];
      // Before the stage of repeated requests, a leader treats it as a new one. The answer then needs the network.
      const mayAwaitSlot = (): boolean => {
        if (history.now.proposals.some(({ message: { val } }) => isValue(val) && val.clientId === clientId))
          return true;
        if (node.lastProposed >= node.executed + ALPHA) return true;
        for (let slot = node.executed + 1; slot <= node.lastProposed; slot++)
          if (node.proposed.get(slot)?.val.clientId === clientId) return true;
        return false;
      };
      const isEndedBy = inRound(history, () => isServed(history, clientId, clientSeq) || mayAwaitSlot());
      return { text, isEndedBy, handlers: [], due: 'reply', named };
    }),
  },
  {
    id: 'proposes-request',
    requirement: '5.30',
    explains: NO_PROGRESS,
    hint: 'Call propose in onRequest, and after each executed slot.',
    check: inTime((_, history) => {
      const { log, now } = history;
      const { id, node, event, leader, sent } = now;
      if (leader !== id || event.type !== 'request' || event.request.type !== 'request') return undefined;
      const promises = node.promises.get(node.crnd);
      if (!staysReplica(history) || promisesToSpare(history) < 0) return undefined;
      const clientId = Number(event.request.clientId);
      const clientSeq = Number(event.request.clientSeq);
      const request = history.requestOf(clientId, clientSeq);
      if ((log.session(clientId)?.clientSeq ?? 0) >= clientSeq || history.latest.get(clientId) !== clientSeq)
        return undefined;
      if (sent.some(({ message }) => message.type === 'accept' && isSameValue(message.val, request)))
        return undefined;
      const last = Math.max(node.executed, node.lastProposed);
      const reported = Math.max(0, ...[...(promises?.values() ?? [])].flatMap((slots) => [...slots.keys()]));
      const isFree = last < node.executed + ALPHA && last >= reported;
      if (!isFree || !log.isSameConfiguration(node.executed + 1, last + 1)) return undefined;
      // A replica may propose the requests of a client one after the other, and need not propose a decided one again.
      for (let slot = node.executed + 1; slot <= Math.max(last, log.last + ALPHA); slot++) {
        const proposal = node.proposed.get(slot);
        if (proposal?.rnd === node.crnd && proposal.val.clientId === clientId) return undefined;
        if (isSameValue(history.votes.chosenIn(slot, true), request)) return undefined;
      }
      // A read needs no slot.
      if (request?.transaction.type === 'balance' || isServed(history, clientId, clientSeq)) return undefined;
      const isEndedBy = inRound(
        history,
        () =>
          node.mayHaveGivenUp ||
          history.now.proposals.length > 0 ||
          history.now.executed > last ||
          isServed(history, clientId, clientSeq),
      );
      const lost = node.proposals.findLast(({ val }) => isSameValue(val, request));
      const text =
        lost === undefined
          ? `did not propose ${formatRequest(request)}, although slot ${last + 1} is free`
          : `did not propose ${formatRequest(request)} again, which it had proposed for slot ${lost.slot}`;
      return { text, isEndedBy, handlers: [], due: 'accept', named: [lost?.step] };
    }),
  },
  {
    id: 'answers-executed',
    requirement: '5.17',
    explains: NO_PROGRESS,
    hint: 'Remember which clients wait, until they have their answers.',
    check: inTime((_, history) => {
      const { id, node, leader, emitted } = history.now;
      if (leader !== id) return undefined;
      for (const { indication } of emitted) {
        const { type, val, slot, result } = indication;
        if (type !== 'apply' || !isValue(val) || result === undefined) continue;
        // A read may have been answered without its slot.
        if (val.transaction.type === 'balance') continue;
        const { clientId, clientSeq } = val;
        const isWaiting =
          node.waiting.get(clientId) === clientSeq && history.latest.get(clientId) === clientSeq;
        const isAnswered = emitted.some(
          (one) => one.indication.type === 'reply' && one.indication.clientId === clientId,
        );
        if (!isWaiting || isAnswered) continue;
        const text = `executed ${formatRequest(val)} in slot ${String(slot)}, and did not answer it`;
        return {
          text,
          isEndedBy: () => history.now.leader !== id || isServed(history, clientId, clientSeq),
          handlers: [],
          due: 'reply',
          named: [node.requestedIn.get(`${clientId}/${clientSeq}`)],
        };
      }
      return undefined;
    }),
  },
];

/** Whether the node is a replica of its next slot and of all later ones. One whose removal is decided has no deadlines. */
function staysReplica({ log, now }: RunHistory): boolean {
  return log.isReplicaFrom(now.node.executed + 1, now.id);
}

/** How many more replicas of its next slot than a quorum have promised the node's round. Negative without a quorum. */
function promisesToSpare({ now: { node }, log }: RunHistory): number {
  const replicas = log.replicasOf(node.executed + 1);
  const promises = node.promises.get(node.crnd);
  return replicas.filter((id) => promises?.has(id)).length - quorumOf(replicas.length);
}

/** How often a leader repeats itself. `accepts-once` holds only while no message is lost. */
export const RETRY_RULES: readonly Rule<RunHistory>[] = [
  {
    id: 'keeps-trying',
    requirement: '5.31',
    explains: NO_PROGRESS,
    hint: 'Start a higher round after a backoff, which has a limit.',
    check({ time }, history) {
      const { ms } = history.options;
      if (ms === undefined || history.now.event.type !== 'timer') return undefined;
      if (history.idleMsAfter(time) <= MAX_WAIT * ms) return undefined;
      const text = `has not sent a prepare or accept for more than ${MAX_WAIT * ms} ms, although it leads and ${history.openWork()}`;
      const { node } = history.now;
      const request = node.requestedIn.get(history.waitingClient()?.join('/') ?? '');
      const named = [request ?? node.proposed.get(node.executed + 1)?.step];
      return { text, handlers: [], liveness: true, due: 'prepare', named };
    },
  },
  {
    id: 'accepts-once',
    requirement: '5.47',
    explains: [],
    hint: 'Remember the last slot that you have sent.',
    check({ time }, { now, options }) {
      const { node, event, proposals } = now;
      if (options.ms === undefined || event.type === 'timer') return undefined;
      for (const { message, effect } of proposals) {
        const sentAt = node.proposed.get(Number(message.slot));
        if (sentAt === undefined || sentAt.rnd !== message.rnd || time - sentAt.step.time > options.ms / 2)
          continue;
        const text = `sent the accept for slot ${String(message.slot)} again after ${time - sentAt.step.time} ms`;
        return { text, handlers: [], effect, named: [sentAt.step] };
      }
      return undefined;
    },
  },
];

function dutyToAnswer(type: 'prepare' | 'accept', step: ObservedStep, history: RunHistory): Duty | undefined {
  const { event, node } = history.now;
  if (event.type !== 'deliver' || event.message.type !== type) return undefined;
  const { message } = event;
  const { slot, crnd, rnd } = message;
  const isPrepare = type === 'prepare';
  const isOld = isPrepare ? roundOf(message) <= node.receivedRound : roundOf(message) < node.receivedRound;
  const due = isPrepare ? 'promise' : 'learn';
  const isEndedBy = (later: ObservedStep): boolean =>
    isAnswered(history, due, message) || isRefusedIn(later, history, message);
  if (isOld || isEndedBy(step) || mayIgnore(history, message)) return undefined;
  const what = isPrepare ? `round ${String(crnd)}` : `slot ${String(slot)} in round ${String(rnd)}`;
  return {
    text: `did not answer the ${type} of ${what}; the highest round before was ${node.receivedRound}`,
    due,
    isEndedBy,
    handlers: [isPrepare ? 'Acceptor.handlePrepare' : 'Acceptor.handleAccept'],
  };
}

/** Safe reasons to leave a prepare or accept unanswered, besides a round that is too low. */
function mayIgnore(history: RunHistory, message: Message): boolean {
  const { node } = history.now;
  const slot = Number(message.slot);
  return (
    // It may pass its own answer to its roles directly.
    message.from === history.now.id ||
    slot <= node.everExecuted ||
    slot > node.executed + ALPHA ||
    !history.log.isSameConfiguration(node.executed + 1, slot) ||
    !staysReplica(history)
  );
}

/** Once there is a higher round, any message to the leader may be a refusal. */
function isRefusedIn({ effects }: ObservedStep, { highestRound }: RunHistory, message: Message): boolean {
  return (
    highestRound > roundOf(message) && effects.some((one) => one.type === 'send' && one.to === message.from)
  );
}

/** Whether the current step answers a prepare or accept, or the node may have moved on. */
function isAnswered({ now }: RunHistory, type: string, { slot, rnd, crnd }: Message): boolean {
  const { node, sent, executed } = now;
  const round = Number(rnd ?? crnd);
  // Its own acceptor may have promised a round that no message shows.
  const mayHaveLed = !node.showsOwnPromises && node.hasLed;
  if (node.receivedRound > round || executed >= Number(slot) || mayHaveLed) return true;
  return sent.some(
    ({ message }) =>
      message.type === type && message.rnd === round && (type === 'promise' || message.slot === slot),
  );
}

/** Whether the current step answers or redirects a request, or its client has given it up. */
function isServed({ now, latest }: RunHistory, clientId: number, clientSeq: number): boolean {
  return (
    latest.get(clientId) !== clientSeq ||
    now.emitted.some(
      ({ indication }) => indication.clientId === clientId && indication.clientSeq === clientSeq,
    )
  );
}

/** A leader's duty ends when it loses the lead, or any node starts a higher round. */
function inRound(history: RunHistory, isDone: () => boolean): () => boolean {
  const { id, node } = history.now;
  const { crnd } = node;
  return () =>
    history.now.leader !== id ||
    history.highestRound > crnd ||
    history.now.sent.some(({ message }) => Number(message.crnd) > crnd) ||
    isDone();
}
