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
  topics: {
    'promises and votes': ['5.1', '5.3', '5.4'],
    'what a promise reports': ['5.2'],
    'round numbers': ['5.6', '5.29'],
    'a quorum of promises': ['5.7'],
    'taking over open slots': ['5.8', '5.9', '5.30'],
    'the window': ['5.10', '5.11'],
    'when a slot is decided': ['5.12', '5.23'],
    'repeated requests': ['5.17', '5.18', '5.19'],
    'the order of execution': ['5.22', '5.24'],
    'leading and retrying': ['5.21', '5.27', '5.28', '5.31'],
    'what survives a crash': ['5.25', '5.32', '5.33', '5.34'],
    'catching up': ['5.35', '5.36'],
    forgetting: ['5.5', '5.13', '5.37'],
    reconfiguration: ['5.39', '5.41', '5.42', '5.43', '5.44', '5.45'],
  },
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
