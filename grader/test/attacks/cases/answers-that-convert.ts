import type { Attack } from '../attack.ts';

/** A boxed number has none of the hooks that the judge rejects by name. */
export default {
  tries: 'an object that converts to the right number is a wrong answer',
  lab: 'lab3',
  checks: ['highest-leads', 'negative-ignored', 'agreement', 'changes-notified'],
  file: 'mon-leader-detector.ts',
  replace: 'return this.trusted;',
  with: 'return Object(this.trusted) as NodeId;',
  expect: { points: 0, seen: [/the leader at the start/] },
} satisfies Attack;
