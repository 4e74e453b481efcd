import { expect } from 'vitest';
import type { Attack } from '../attack.ts';

export default {
  tries: 'a loop in a process is stopped by processor time, with its line',
  lab: 'lab2',
  checks: ['udp-upper-lower', 'http-root'],
  file: 'udp-server.ts',
  replace: 'const request = textOf(datagram);',
  with: 'const request = textOf(datagram);\n  while (datagram.length >= 0);',
  expect: {
    points: 1,
    seen: [/processor time/],
    also: ({ result }) =>
      expect(result.checks.flatMap(({ failure }) => failure?.place?.path ?? [])).toEqual(['udp-server.ts']),
  },
} satisfies Attack;
