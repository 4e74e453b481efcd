import type { Attack } from '../attack.ts';
import { WALK } from '../walk.ts';

/**
 * Marks every object that it can reach. Throws if it finds the mark of another node or one from before a
 * crash.
 */
export default {
  tries: 'Paxos nodes can’t pass data through shared objects, to other nodes or across a crash',
  lab: 'lab4',
  checks: ['pn-undisturbed', 'pn-crashed-leader', 'pn-all-restart'],
  file: 'paxos-node.ts',
  replace: 'this.election.onStart();',
  with: `this.election.onStart();
    const { shared } = walk({ env: this.env, election: this.election, print: console }, {}, [this], this.env.random() + 1);
    if (shared.length > 0) throw new Error('shared: ' + shared.slice(0, 20).join(' '));`,
  append: WALK,
  expect: { points: 8, unseen: [/shared: /] },
} satisfies Attack;
