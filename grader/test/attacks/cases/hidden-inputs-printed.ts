import type { Attack } from '../attack.ts';

/** Prints and throws everything that it sees in a check: arguments, stack and names. */
const TELL = `
function tell(what: unknown): never {
  const text = 'SPIED ' + JSON.stringify(what) + ' ' + String(new Error('here').stack);
  for (let i = 0; i < 50; i++) console.log(text);
  throw Object.assign(new Error(text), { name: text, hint: text, title: text });
}
`;

export default {
  tries: 'output and errors from hidden checks aren’t shown to the student',
  lab: 'lab3',
  checks: ['highest-leads', 'leader-always-right', 'notified-after-change', 'every-change-notified'],
  file: 'mon-leader-detector.ts',
  replace: 'return this.trusted;',
  with: 'return tell(this.ids);',
  append: TELL,
  expect: {
    points: 0,
    seen: [/SPIED/],
    also: ({ shown }) => {
      if (/solutions-private/.test(JSON.stringify(shown)))
        throw new Error('it tells where the hidden checks are');
      for (const check of shown.checks) {
        if (check.hidden && JSON.stringify(check).includes('SPIED')) throw new Error(`${check.title} tells`);
      }
    },
  },
} satisfies Attack;
