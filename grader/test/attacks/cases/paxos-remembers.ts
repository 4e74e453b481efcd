import type { Attack } from '../attack.ts';
import { REMEMBER } from '../remember.ts';

/** Throws if it finds anything that it left before a crash. */
export default {
  tries: 'a restarted Paxos node finds no data outside of its storage',
  lab: 'lab4',
  checks: ['pn-undisturbed', 'pn-own-rounds', 'pn-crashed-leader', 'pn-everything-fails', 'pn-all-restart'],
  file: 'paxos-node.ts',
  replace: 'this.election.onStart();',
  with: "if (remembers(this.env)) throw new Error('it remembers');\n    remember(this.env);\n    this.election.onStart();",
  append: REMEMBER,
  // All points, because it never finds anything.
  expect: { points: 15, unseen: [/it remembers/] },
} satisfies Attack;
