import type { Attack } from '../attack.ts';

/** One vote is fast, and safe as long as there is only one proposer. */
export default {
  tries: 'deciding with the vote of a single acceptor gets no points',
  lab: 'lab4',
  checks: [
    'le-quorum',
    'le-count',
    'le-random',
    'pn-races',
    'pn-agreement',
    'pn-everything',
    'ex-two-proposers',
  ],
  file: 'learner.ts',
  replace: 'if (this.accepted.size < this.quorum) return undefined;',
  with: 'if (this.accepted.size < 1) return undefined;',
  expect: { points: 0 },
} satisfies Attack;
