import type { Attack } from '../attack.ts';

/** The leader executes each request in the next slot without telling the other replicas. */
export default {
  tries: 'a replica that decides slots without a quorum gets no points for safety',
  lab: 'lab5',
  checks: ['rp-leads', 'rp-minority', 'rp-linearizable', 'rp-everything'],
  file: 'replica.ts',
  replace: 'this.leadership.propose();',
  with: 'this.decide(this.state.executed + 1, [val]);',
  expect: { points: 0 },
} satisfies Attack;
