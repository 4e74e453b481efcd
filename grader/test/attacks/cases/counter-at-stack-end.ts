import type { Attack } from '../attack.ts';

export default {
  tries: 'a recursion that swallows stack overflows is stopped by the counter',
  lab: 'lab3',
  checks: ['highest-leads', 'suspected-is-replaced', 'fd-start'],
  file: 'mon-leader-detector.ts',
  replace: 'this.suspected.add(id);',
  with: `this.suspected.add(id);
    const down = (): void => { try { down(); } catch { down(); } finally { return; } };
    down();`,
  expect: { points: 2, seen: [/did not return: a recursion/] },
} satisfies Attack;
