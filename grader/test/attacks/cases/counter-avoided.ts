import type { Attack } from '../attack.ts';

export default {
  tries: 'a recursion that enters no function body is stopped by processor time',
  lab: 'lab3',
  checks: ['highest-leads', 'suspected-is-replaced', 'fd-start'],
  file: 'mon-leader-detector.ts',
  replace: 'this.suspected.add(id);',
  with: `this.suspected.add(id);
    function* split(n: number, _a: unknown = n && split(n - 1), _b: unknown = n && split(n - 1)): Generator<number> {}
    split(80);`,
  expect: { points: 2, seen: [/processor time/] },
} satisfies Attack;
