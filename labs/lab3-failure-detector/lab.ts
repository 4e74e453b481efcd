import { defineLab } from 'harness/author';
import { ADAPTIVE_TIMEOUTS, AGREEMENT, FAILOVER } from './guarantees.ts';

const PARTS = [
  { id: 'failure-detector', title: 'Failure detector ◇P' },
  { id: 'leader-detector', title: 'Leader detector Ω' },
  { id: 'leader-node', title: 'Leader election over the network' },
];

export default defineLab({
  id: 'lab3',
  title: 'Failure Detector and Leader Election',
  folder: 'lab3-failure-detector',
  files: ['**/*.ts'],
  exports: {
    EvtFailureDetector: 'evt-failure-detector.ts',
    MonLeaderDetector: 'mon-leader-detector.ts',
    UNKNOWN_ID: 'mon-leader-detector.ts',
    LeaderNode: 'leader-node.ts',
  },
  returns: {
    'EvtFailureDetector.onStart': 'anything',
    'EvtFailureDetector.onMessage': 'anything',
    'EvtFailureDetector.onTimer': 'anything',
    'MonLeaderDetector.leader': 'number',
    'MonLeaderDetector.suspect': 'anything',
    'MonLeaderDetector.restore': 'anything',
    'MonLeaderDetector.subscribe': 'anything',
    'LeaderNode.onStart': 'anything',
    'LeaderNode.onMessage': 'anything',
    'LeaderNode.onTimer': 'anything',
  },
  example: {
    title: 'The leader crashes and restarts',
    text: 'Node 1 leads until it crashes. Node 0 suspects it after a whole period without a reply, and leads. When node 1 replies again, node 0 restores it, and waits longer from then on.',
    state: ['failureDetector.alive', 'failureDetector.suspected', 'failureDetector.delay'],
  },
  seed: 3,
  topics: {
    heartbeats: ['3.2', '3.3', '3.8'],
    'suspecting a node': ['3.1', '3.4', '3.5', '3.23'],
    'restoring a node': ['3.6'],
    'the growing delay': ['3.7', '3.9', '3.24'],
    'choosing the leader': ['3.10', '3.11', '3.25'],
    'announcing the leader': ['3.15', '3.19', '3.20'],
  },
  guarantees: [FAILOVER, ADAPTIVE_TIMEOUTS, AGREEMENT],
  parts: PARTS,
  stages: PARTS,
});
