import { defineCluster, type Env } from 'harness/author';
import { LOAD } from '../bank-common/clients.ts';
import type { Lab6 } from './checks/interface.ts';
import { RaftRules } from './checks/rules.ts';
import { Bank } from './checks/support/bank.ts';

/** The time between heartbeats, in ms. */
const MS = 200;
const SNAPSHOT_EVERY = 150;

const node = (student: Lab6, env: Env): object => new student.Replica(env, new Bank(), MS, SNAPSHOT_EVERY);

export default defineCluster<Lab6>({
  nodes: 3,
  node,
  // A real process can be held up for any time.
  monitors: (nodes) => [new RaftRules(nodes, ({ id }) => id !== 'adopts-term')],
  load: { node, ...LOAD },
  example:
    'request 0 {"type": "request", "clientId": 1, "clientSeq": 1, "account": "ann", "transaction": {"type": "deposit", "amount": 50}}',
});
