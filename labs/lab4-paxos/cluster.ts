import { defineCluster, formatValue } from 'harness/author';
import { quorumOf } from '../paxos-common/quorum.ts';
import { ReportedElection } from '../paxos-common/reported-election.ts';
import type { Lab4 } from './checks/interface.ts';
import { safetyRules } from './checks/rules.ts';

/** Base of all timers, in ms. */
const MS = 200;

export default defineCluster<Lab4>({
  nodes: 3,
  node: (student, env, facts) => new student.PaxosNode(env, new ReportedElection(env, MS, facts), MS),
  monitors: (nodes) => [safetyRules(nodes)],
  console: (cluster) => ({
    words: {
      propose: {
        parameters: { value: 'text' },
        example: 'tea',
        help: 'propose a value, and show the decision',
        request: ([value = '']) => ({ type: 'propose', value }),
      },
    },
    answer: ({ type, value }) => (type === 'decide' ? { text: `decided ${formatValue(value)}` } : undefined),
    indications: { decide: ['value'] },
    leaderOf: (id) => cluster.facts(id).leader,
    statusOf: (id) => {
      const decision = cluster.last(id, 'decide');
      return decision === undefined ? 'undecided' : `decided ${formatValue(decision.value)}`;
    },
    quorumOf,
  }),
  example: 'propose tea',
});
