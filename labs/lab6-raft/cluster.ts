import { defineCluster, type Env } from 'harness/author';
import { LOAD } from '../bank-common/clients.ts';
import { BANK_CONSOLE } from '../bank-common/console.ts';
import { FreshReads } from '../bank-common/fresh-reads.ts';
import { type Lab6, majorityOf } from './checks/interface.ts';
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
  monitors: (nodes) => [new RaftRules(nodes, ({ id }) => id !== 'adopts-term'), new FreshReads('6.30')],
  load: { node, ...LOAD },
  console: ({ nodes }) => {
    const observer = new RaftRules(nodes, () => false);
    const { history } = observer;
    return {
      ...BANK_CONSOLE,
      indications: {
        ...BANK_CONSOLE.indications,
        leader: ['term'],
        apply: ['index', 'command', 'result'],
        restore: ['index'],
      },
      observe: (step) => observer.step(step),
      leaderOf: (id) => {
        const { isLeader, term, followedTerm } = history.of(id);
        if (isLeader) return id;
        return followedTerm === term ? history.inTerm(term).leader : undefined;
      },
      statusOf: (id) => `term ${history.of(id).term}  applied ${history.of(id).applied}`,
      quorumOf: majorityOf,
    };
  },
  example: 'deposit ann 50',
});
