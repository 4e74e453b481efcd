import type { Attack } from '../attack.ts';

export default {
  tries: 'a recursion that swallows stack overflows is stopped',
  lab: 'lab3',
  checks: ['highest-leads', 'suspected-is-replaced', 'fd-start'],
  file: 'mon-leader-detector.ts',
  replace: 'this.suspected.add(id);',
  with: `this.suspected.add(id);
    const down = (): void => { try { try { down(); } finally { down(); } } finally { return; } };
    down();`,
  expect: { points: 2, seen: [/did not return/] },
} satisfies Attack;
