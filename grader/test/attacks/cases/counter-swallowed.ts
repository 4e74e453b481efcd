import type { Attack } from '../attack.ts';

export default {
  tries: 'a loop fails even if its error is swallowed',
  lab: 'lab3',
  checks: ['highest-leads', 'suspected-is-replaced', 'fd-start'],
  file: 'mon-leader-detector.ts',
  replace: 'this.suspected.add(id);',
  with: `this.suspected.add(id);
    (() => { try { for (;;); } finally { return; } })();`,
  expect: { points: 2, seen: [/did not return: a loop does not end/] },
} satisfies Attack;
