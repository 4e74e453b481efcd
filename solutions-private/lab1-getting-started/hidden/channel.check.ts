import { checksOf, expect, fc, interleavings, property } from 'harness/author';
import type { Lab1Async } from '../../../labs/lab1-getting-started/checks/interface.ts';
import { traffic } from '../../../labs/lab1-getting-started/checks/support/channel-traffic.ts';

const check = checksOf<Lab1Async>('concurrency');

check(
  'channel-nothing-lost',
  {
    title: 'A channel delivers all accepted values, whenever it is closed',
    points: 2,
    requires: ['1.28', '1.29', '1.23'],
    hint: 'A value must be received if its send succeeded, and must not be received if its send failed.',
  },
  property(
    [
      fc.record({
        capacity: fc.integer({ min: 1, max: 3 }),
        counts: fc.array(fc.integer({ min: 1, max: 3 }), { minLength: 1, maxLength: 3 }),
        receivers: fc.integer({ min: 1, max: 3 }),
        closeAfter: fc.integer({ min: 1, max: 6 }),
      }),
      interleavings(),
    ],
    async (student, options, choices) => {
      const { sent, received } = await traffic(student, choices, options);
      // Several receivers can continue in any order.
      expect([...received].sort(), 'the received values, sorted').toEqual([...sent].sort());
    },
    { runs: 120 },
  ),
);
