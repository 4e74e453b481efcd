import { defineLab } from 'harness/author';
import { AGREEMENT, DURABILITY, PROGRESS, VALIDITY } from './guarantees.ts';

export default defineLab({
  id: 'lab4',
  title: 'Single-decree Paxos',
  folder: 'lab4-paxos',
  files: ['**/*.ts'],
  given: ['messages.ts'],
  exports: {
    Acceptor: 'acceptor.ts',
    Proposer: 'proposer.ts',
    Learner: 'learner.ts',
    PaxosNode: 'paxos-node.ts',
  },
  returns: {
    'Acceptor.handlePrepare': 'object or undefined',
    'Acceptor.handleAccept': 'object or undefined',
    'Proposer.increaseCrnd': 'anything',
    'Proposer.handlePromise': 'object or undefined',
    'Learner.handleLearn': 'string or undefined',
    'PaxosNode.onStart': 'anything',
    'PaxosNode.onMessage': 'anything',
    'PaxosNode.onTimer': 'anything',
    'PaxosNode.onRequest': 'anything',
  },
  builtOn: { lab: 'lab3', exports: ['EvtFailureDetector', 'MonLeaderDetector'] },
  example: {
    title: 'A new leader keeps the value of a crashed one',
    text: 'Node 0 proposes a value. All nodes accept it, but no node learns of that, and node 0 crashes. Node 1 now leads and wants another value. The promises report the accepted value, so node 1 proposes that one.',
    state: ['proposer.crnd', 'proposer.clientValue'],
  },
  seed: 4,
  topics: {
    'when to promise': ['4.1'],
    'what a promise reports': ['4.2'],
    'when to accept': ['4.3'],
    'round numbers': ['4.4', '4.16'],
    'a quorum of promises': ['4.5', '4.6'],
    'the value to propose': ['4.7', '4.13'],
    'when a value is chosen': ['4.8', '4.9', '4.10', '4.20', '4.21'],
    'leading and retrying': ['4.14', '4.15', '4.17', '4.18'],
    'missed decisions': ['4.22'],
    'what survives a crash': ['4.23', '4.24', '4.25', '4.26'],
  },
  guarantees: [AGREEMENT, VALIDITY, DURABILITY, PROGRESS],
  stages: [
    { id: 'roles', title: 'The roles' },
    { id: 'one-leader', title: 'One leader, no faults' },
    { id: 'retries', title: 'New leaders and retries' },
    { id: 'catch-up', title: 'Missed decisions' },
    { id: 'stored-acceptor', title: 'A stored acceptor' },
    { id: 'restarts', title: 'Stored rounds and decisions' },
  ],
  parts: [
    {
      id: 'acceptor',
      title: 'Acceptor',
    },
    {
      id: 'proposer',
      title: 'Proposer',
    },
    {
      id: 'learner',
      title: 'Learner',
    },
    {
      id: 'node',
      title: 'Paxos over the network',
    },
    {
      id: 'explored',
      title: 'Paxos in every order of messages',
    },
  ],
});
