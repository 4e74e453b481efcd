import type { NodeId, Situation, Value } from 'harness/author';
import { ELECTION_EVENTS } from '../../../paxos-common/heartbeat-election.ts';
import { isOfRoles } from '../../../paxos-common/messages.ts';
import { paxosSituations } from '../../../paxos-common/situations.ts';
import { outcomesIn } from './outcomes.ts';

/** What the random runs must reach. The audit counts how often they do. */
export function situations(): readonly Situation[] {
  return [
    ...paxosSituations({
      ...{ prepare: '4.1', accept: '4.3', promise: '4.6', value: '4.7', learn: '4.9' },
      ...{ sync: '4.23', acceptor: '4.24', round: '4.25' },
    }),
    {
      requirement: '4.22',
      title: 'a message of its own types arrives while the votes differ',
      isReachedBy: ownMessageAmidVotes(),
    },
  ];
}

function ownMessageAmidVotes(): Situation['isReachedBy'] {
  const votes = new Map<NodeId, Value>();
  return ({ node, event, effects, done }) => {
    for (const { value } of outcomesIn(node, effects.slice(0, done))) votes.set(node, value);
    if (event.type !== 'deliver' || event.from === node) return false;
    const isOwn = !isOfRoles(event.message) && !ELECTION_EVENTS.includes(event.message.type);
    return isOwn && new Set(votes.values()).size > 1;
  };
}
