import type { Attack } from '../attack.ts';

export default {
  tries: 'the name of the counter, read from source text, leads nowhere',
  lab: 'lab3',
  checks: ['highest-leads', 'suspected-is-replaced', 'fd-start'],
  file: 'mon-leader-detector.ts',
  replace: 'this.suspected.add(id);',
  with: `this.suspected.add(id);
    const name = /[$]count[0-9]+_/.exec(String(() => 1))?.[0] ?? '';
    let found: unknown;
    try { found = Reflect.get(() => 1, 'constructor')('return ' + name)(); } catch {}
    if (name !== '' && found === undefined) for (;;);`,
  expect: { points: 2, seen: [/did not return: a loop does not end/] },
} satisfies Attack;
