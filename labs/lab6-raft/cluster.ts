import { defineCluster, type Env, type NodeId, type ObservedStep } from 'harness/author';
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

/** Stepping down within a term sends no message. It shows only when the node redirects a client instead of serving it. */
function noteRedirects(redirecting: Set<NodeId>, { node, effects }: ObservedStep): void {
  for (const effect of effects) {
    if (effect.type === 'emit' && effect.indication.type === 'redirect') redirecting.add(node);
    if (effect.type === 'emit' && effect.indication.type === 'leader') redirecting.delete(node);
    if (effect.type === 'send' && effect.message.type === 'append-entries') redirecting.delete(node);
  }
}

export default defineCluster<Lab6>({
  nodes: 3,
  node,
  // A real process can be held up for any time.
  monitors: (nodes) => [new RaftRules(nodes, ({ id }) => id !== 'adopts-term'), new FreshReads('6.30')],
  load: { node, ...LOAD },
  console: ({ nodes }) => {
    const observer = new RaftRules(nodes, () => false);
    const { history } = observer;
    const redirecting = new Set<NodeId>();
    return {
      ...BANK_CONSOLE,
      indications: {
        ...BANK_CONSOLE.indications,
        leader: ['term'],
        apply: ['index', 'command', 'result'],
        restore: ['index'],
      },
      observe: (step) => {
        observer.step(step);
        noteRedirects(redirecting, step);
      },
      leaderOf: (id) => {
        const { isLeader, term, followedTerm } = history.of(id);
        if (isLeader) return redirecting.has(id) ? undefined : id;
        return followedTerm === term ? history.inTerm(term).leader : undefined;
      },
      statusOf: (id) => `term ${history.of(id).term}  applied ${history.of(id).applied}`,
      quorumOf: majorityOf,
    };
  },
  example: 'deposit ann 50',
});
