import { defineLab } from 'harness/author';
import { PROGRESS, SAFETY } from './guarantees.ts';

export default defineLab({
  id: 'lab6',
  title: 'Raft',
  folder: 'lab6-raft',
  files: ['**/*.ts'],
  given: ['messages.ts'],
  exports: { Replica: 'replica.ts' },
  returns: {
    'Replica.onStart': 'anything',
    'Replica.onMessage': 'anything',
    'Replica.onTimer': 'anything',
    'Replica.onRequest': 'anything',
  },
  example: {
    title: 'A new leader replaces an uncommitted entry',
    text: 'Node 0 leads, and is cut off with a deposit of 1 in its log. Node 1 wins term 2, and commits a deposit of 2 at the same index. When node 0 is back, it follows node 1 and replaces its entry.',
  },
  seed: 6,
  topics: {
    elections: ['6.2', '6.3', '6.4', '6.5'],
    terms: ['6.6', '6.7', '6.8'],
    'the consistency check': ['6.11', '6.12', '6.14'],
    'conflicting entries': ['6.13'],
    'when an entry is committed': ['6.15', '6.16', '6.17'],
    'applying entries': ['6.9', '6.18', '6.30'],
    'the election restriction': ['6.19', '6.20'],
    'what survives a crash': ['6.24', '6.25', '6.26', '6.27'],
    'repeated requests': ['6.28', '6.29'],
    snapshots: ['6.31', '6.32', '6.33', '6.34', '6.35', '6.36'],
  },
  guarantees: [...SAFETY, PROGRESS],
  stages: [
    { id: 'elections', title: 'Elections' },
    { id: 'replication', title: 'Log replication' },
    { id: 'persistence', title: 'Persistence' },
    { id: 'sessions', title: 'Client sessions' },
    { id: 'snapshots', title: 'Snapshots' },
  ],
  parts: [
    { id: 'raft', title: 'Raft' },
    { id: 'model-checking', title: 'Model checking' },
    { id: 'efficiency', title: 'Efficiency' },
    { id: 'snapshots', title: 'Snapshots', isOptional: true },
  ],
});
