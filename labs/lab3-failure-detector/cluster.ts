import { defineCluster } from 'harness/author';
import type { Lab3 } from './checks/interface.ts';
import { leaderRules } from './checks/rules.ts';

/** In ms. Slow enough to follow the output. */
const DELTA = 200;

export default defineCluster<Lab3>({
  nodes: 3,
  node: (student, env) => new student.LeaderNode(env, DELTA),
  monitors: (nodes) => [leaderRules(nodes, DELTA)],
  console: (cluster) => ({
    indications: { trust: ['leader'] },
    leaderOf: (id) => cluster.last(id, 'trust')?.leader,
  }),
  example: 'kill leader',
});
