import { defineLab } from 'harness/author';
import { AGREEMENT, DURABILITY, EXACTLY_ONCE, LINEARIZABILITY, PROGRESS, VALIDITY } from './guarantees.ts';

export default defineLab({
  id: 'lab5',
  title: 'Multi-Paxos and a replicated bank',
  folder: 'lab5-multipaxos',
  files: ['**/*.ts'],
  given: ['messages.ts'],
  exports: {
    Acceptor: 'acceptor.ts',
    Proposer: 'proposer.ts',
    Learner: 'learner.ts',
    Bank: 'bank.ts',
    Replica: 'replica.ts',
  },
  example: {
    title: 'A repeated request is executed once',
    text: 'Node 0 leads. A client deposits 5, but the reply is lost. The client tries node 1, which redirects it to node 0. It gets the same answer, and the account still has 5.',
  },
  seed: 5,
  guarantees: [AGREEMENT, VALIDITY, EXACTLY_ONCE, DURABILITY, LINEARIZABILITY, PROGRESS],
  stages: [
    { id: 'roles', title: 'The roles and the bank' },
    { id: 'one-leader', title: 'One leader' },
    { id: 'new-leader', title: 'A new leader' },
    { id: 'repeated-requests', title: 'Repeated requests' },
    { id: 'disk', title: 'The disk' },
    { id: 'catching-up', title: 'Catching up' },
    { id: 'forgetting', title: 'Forgetting' },
    { id: 'reconfiguration', title: 'Reconfiguration' },
  ],
  parts: [
    {
      id: 'roles',
      title: 'The three roles',
    },
    {
      id: 'bank',
      title: 'The replicated bank',
    },
    {
      id: 'reconfiguration',
      title: 'Reconfiguration',
      isOptional: true,
    },
    {
      id: 'efficiency',
      title: 'Efficiency',
    },
  ],
});
