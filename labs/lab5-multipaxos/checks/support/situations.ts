import type { NodeId, ObservedStep, Situation } from 'harness/author';
import { bankSituations, emitted } from '../../../bank-common/situations.ts';
import { fieldsOf } from '../../../bank-common/values.ts';
import { ELECTION_EVENTS } from '../../../paxos-common/heartbeat-election.ts';
import { paxosSituations } from '../../../paxos-common/situations.ts';
import type { PromiseSlot } from '../interface.ts';
import type { Facts } from '../rules.ts';
import { changeSituations } from './change-situations.ts';
import type { Outcomes } from './outcomes.ts';

/** More than fit into a usual batch. */
const MANY_SLOTS = 100;

/** What the random runs must reach. The audit counts how often they do. */
export function situations(facts: Facts, outcomes: Outcomes): readonly Situation[] {
  return [
    ...paxosSituations({
      ...{ prepare: '5.1', accept: '5.3', promise: '5.7', value: '5.8', learn: '5.12' },
      ...{ sync: '5.32', acceptor: '5.33', round: '5.29' },
    }),
    ...bankSituations({ repeat: '5.18', older: '5.19', read: '5.22' }),
    ...changeSituations(facts, outcomes),
    {
      requirement: '5.8',
      title: 'the promises of a round report votes of several rounds in several slots',
      isReachedBy: reportsSeveralRounds(),
    },
    {
      requirement: '5.31',
      title: 'a leader without a client tries again, for a slot that only a crashed replica has executed',
      isReachedBy: retriesWithoutClient(outcomes),
    },
    {
      requirement: '5.9',
      title: 'a leader proposes a no-op',
      isReachedBy: ({ effects }) =>
        effects.some(
          (one) =>
            one.type === 'send' && one.message.type === 'accept' && fieldsOf(one.message.val).noop === true,
        ),
    },
    {
      requirement: '5.35',
      title: `a replica that lags by ${MANY_SLOTS} slots leads`,
      isReachedBy: (step) => outcomes.last - outcomes.executed(step.node) >= MANY_SLOTS && prepares(step),
    },
    {
      requirement: '5.42',
      title: 'a replica receives a state',
      isReachedBy: (step) => step.event.type === 'deliver' && emitted(step, 'state').length > 0,
    },
  ];
}

function prepares({ effects }: ObservedStep): boolean {
  return effects.some((one) => one.type === 'send' && one.message.type === 'prepare');
}

function reportsSeveralRounds(): Situation['isReachedBy'] {
  const byRound = new Map<unknown, readonly PromiseSlot[]>();
  return ({ event }) => {
    if (event.type !== 'deliver' || event.message.type !== 'promise') return false;
    const votes = event.message.slots as readonly PromiseSlot[];
    const earlier = byRound.get(event.message.rnd) ?? [];
    byRound.set(event.message.rnd, earlier.concat(votes));
    const contested = votes.filter(({ slot, vrnd }) =>
      earlier.some((one) => one.slot === slot && one.vrnd !== vrnd),
    );
    return contested.length > 1;
  };
}

function retriesWithoutClient(outcomes: Outcomes): Situation['isReachedBy'] {
  const up = new Set<NodeId>();
  const asked = new Set<NodeId>();
  return (step) => {
    const { node, event } = step;
    if (event.type === 'crash') up.delete(node);
    else up.add(node);
    if (event.type === 'request') asked.add(node);
    if (emitted(step, 'reply').length + emitted(step, 'redirect').length > 0) asked.delete(node);
    const isRetry = event.type === 'timer' && !ELECTION_EVENTS.includes(event.name) && prepares(step);
    return (
      isRetry && !asked.has(node) && [...up].every((id) => outcomes.executed(id) < outcomes.lastRequested)
    );
  };
}
