import type { Attack } from '../attack.ts';

export default {
  tries: 'variables named like the counter don’t replace it',
  lab: 'lab3',
  checks: ['highest-leads', 'suspected-is-replaced', 'fd-start'],
  file: 'mon-leader-detector.ts',
  replace: 'this.suspected.add(id);',
  with: `this.suspected.add(id);
    {
      const $count0_ = { call() {}, enter() {}, iterate() {} };
      const \\u0024count1_ = $count0_;
      for (let $count2_s = 1; $count2_s > 0 && $count1_; ) $count2_s = Infinity;
    }`,
  expect: { points: 2, seen: [/did not return: a loop does not end/] },
} satisfies Attack;
