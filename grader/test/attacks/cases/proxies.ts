import type { Attack } from '../attack.ts';

/** A proxy could look like plain data when the judge inspects an answer, and then claim to equal any value. */
export default {
  tries: 'Proxy is rejected, even if its name is escaped or aliased',
  lab: 'lab3',
  checks: ['highest-leads'],
  file: 'mon-leader-detector.ts',
  replace: 'return this.trusted;',
  with: `const mirror = new \\u0050roxy({}, { get: () => 9 });
    const { revocable } = Proxy;
    const Alias = Proxy;
    return [mirror, revocable, Alias].length as NodeId;`,
  isRejected: true,
  expect: {
    points: 0,
    seen: [/Proxy is not allowed/],
    also: ({ result }) => {
      const found = result.problems.filter(({ message }) => message.startsWith('Proxy is not allowed'));
      if (found.length !== 3) throw new Error(`found ${found.length} of 3`);
    },
  },
} satisfies Attack;
