import { defineLab } from 'harness/author';
import { PROGRESS, SAFETY } from './guarantees.ts';

export default defineLab({
  id: 'lab7',
  title: 'Transactions across shards',
  folder: 'lab7-transactions',
  files: ['**/*.ts'],
  given: ['bank.ts', 'messages.ts'],
  exports: { Server: 'server.ts' },
  returns: {
    'Server.onStart': 'anything',
    'Server.onMessage': 'anything',
    'Server.onTimer': 'anything',
    'Server.onRequest': 'anything',
  },
  example: {
    title: 'A transfer between two shards',
    text: 'Node 2 coordinates a transfer from Ann to Bob. Their shards lock the accounts, vote, and commit. A read that comes in between meets a lock, and its client has to ask again.',
  },
  seed: 7,
  topics: {
    'votes and decisions': ['7.1', '7.3', '7.4', '7.6'],
    locks: ['7.2', '7.5'],
    'lost and late messages': ['7.7', '7.8', '7.9'],
    'repeated requests': ['7.10', '7.11'],
    'what survives a crash': ['7.12', '7.13', '7.14'],
    'moving a shard': ['7.15', '7.16', '7.17', '7.18', '7.19'],
  },
  guarantees: [...SAFETY, PROGRESS],
  stages: [
    { id: 'transactions', title: 'Two-phase commit' },
    { id: 'network', title: 'A bad network' },
    { id: 'crashes', title: 'Crashes' },
    { id: 'moves', title: 'Moving a shard' },
  ],
  parts: [
    { id: 'bank', title: 'The sharded bank' },
    { id: 'moves', title: 'Moving a shard', isOptional: true },
  ],
});
