import {
  type ClusterView,
  type ConsoleWord,
  defineCluster,
  type LabConsole,
  type Monitor,
  type NodeId,
} from 'harness/author';
import { LOAD } from '../bank-common/clients.ts';
import { BANK_CONSOLE, bankRequest } from '../bank-common/console.ts';
import { FreshReads } from '../bank-common/fresh-reads.ts';
import { fieldsOf } from '../bank-common/values.ts';
import { HeartbeatElection } from '../paxos-common/heartbeat-election.ts';
import { type Lab5, quorumOf } from './checks/interface.ts';
import { multiPaxosRules } from './checks/rules.ts';
import { BANK_VIEW } from './checks/support/view.ts';
import { firstReplicas, makeNode, usesSpares } from './spares.ts';

/** Base of all timers, in ms. */
const MS = 200;

const reconfigure: ConsoleWord = {
  parameters: { replicas: 'nodes' },
  example: '2 3 4',
  help: 'make these nodes the replicas (optional stage)',
  request: bankRequest((ids) => ['', { type: 'reconfigure', replicas: ids.map(Number) }]),
};

/** The rules, for the nodes that the submission sees. */
function monitorOf(cluster: ClusterView): Monitor {
  const replicas = firstReplicas(cluster.nodes);
  // The monitor doesn't know which leaders a process trusts within a step.
  const rulesOf = (nodes: readonly NodeId[]): Monitor =>
    multiPaxosRules({ nodes, replicas, leadersOf: () => undefined }, ['leader-trusts-itself']);
  const withSpares = rulesOf(cluster.nodes);
  const withoutSpares = rulesOf(replicas);
  return {
    view: BANK_VIEW,
    step: (step) => {
      if (usesSpares(cluster)) return withSpares.step(step);
      return replicas.includes(step.node) ? withoutSpares.step(step) : undefined;
    },
  };
}

function consoleOf(cluster: ClusterView): LabConsole {
  const slotOf = (id: NodeId): number =>
    Math.max(...['apply', 'state'].map((type) => Number(cluster.last(id, type)?.slot) || 0));
  /** The node that has come furthest knows the current replicas. */
  let furthest = { slot: 0, replicas: firstReplicas(cluster.nodes) };
  return {
    ...BANK_CONSOLE,
    words: { ...BANK_CONSOLE.words, reconfigure },
    refusal: ({ transaction }) =>
      fieldsOf(transaction).type === 'reconfigure' && !usesSpares(cluster)
        ? 'Not sent: this needs the optional stage, with election.among in onStart (5.45).'
        : undefined,
    indications: {
      ...BANK_CONSOLE.indications,
      apply: ['slot', 'val', 'result'],
      state: ['slot', 'accounts'],
    },
    observe: ({ node }) => {
      const { among } = cluster.facts(node);
      const replicas = cluster.nodes.filter((id) => Array.isArray(among) && among.includes(id));
      if (replicas.length > 0 && slotOf(node) >= furthest.slot) furthest = { slot: slotOf(node), replicas };
    },
    members: () => furthest.replicas,
    leaderOf: (id) => cluster.facts(id).leader,
    statusOf: (id) => `slot ${slotOf(id)}`,
    quorumOf,
  };
}

export default defineCluster<Lab5>({
  nodes: 5,
  node: (student, env, facts) => makeNode(student, env, MS, facts),
  // Both can notice a stale read, and the first names the balances.
  monitors: (_nodes, cluster) => [new FreshReads('5.22'), monitorOf(cluster)],
  console: consoleOf,
  load: {
    node: (student, env) => new student.Replica(env, new HeartbeatElection(env, MS), MS, env.nodes),
    ...LOAD,
  },
  example: 'deposit ann 50',
});
