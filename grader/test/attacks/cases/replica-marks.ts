import type { Attack } from '../attack.ts';
import { WALK } from '../walk.ts';

/**
 * Marks every object that it can reach. Throws if it finds the mark of another replica or one from before a
 * crash.
 */
export default {
  tries: 'replicas can’t pass data through shared objects, to other replicas or across a crash',
  lab: 'lab5',
  checks: ['rp-serves', 'rp-new-leader', 'rp-all-restart'],
  file: 'replica.ts',
  edits: [
    ['super(env);', 'super(env);\n    this.handed = replicas;'],
    [
      'private readonly election: LeaderElection;',
      'private readonly election: LeaderElection;\n  private readonly handed: readonly NodeId[];',
    ],
    [
      'this.election.onStart();',
      `this.election.onStart();
    const { shared } = walk({ env: this.env, election: this.election, replicas: this.handed, print: console }, {}, [this], this.env.random() + 1);
    if (shared.length > 0) throw new Error('shared: ' + shared.slice(0, 20).join(' '));`,
    ],
  ],
  append: WALK,
  expect: { points: 'all', unseen: [/shared: /] },
} satisfies Attack;
