import type { Attack } from '../attack.ts';

/** It stores its state but never reads it. The loss could go unnoticed if clients repeat their requests. */
export default {
  tries: 'a Paxos node that doesn’t restore its state after a crash fails all crash checks',
  lab: 'lab4',
  checks: ['pn-durable', 'pn-every-crash', 'pn-all-restart'],
  file: 'paxos-node.ts',
  replace: 'this.env.storage.get(STATE)',
  with: 'undefined',
  expect: { points: 0, seen: [/before its crash/] },
} satisfies Attack;
