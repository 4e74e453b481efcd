import { checksOf, fc, property, schedules } from 'harness/author';
import type { Lab1 } from '../../../labs/lab1-getting-started/checks/interface.ts';
import {
  allDelivered,
  noneDuplicated,
  RETRANSMIT_MS,
  requestAll,
  simulateNodes,
} from '../../../labs/lab1-getting-started/checks/support/ping-runs.ts';

const check = checksOf<Lab1>('first-node');

check(
  'pp-exactly-once',
  {
    title: 'Each text is delivered exactly once, even if the network fails',
    points: 3,
    requires: ['1.56', '1.60'],
    hint: 'Pings can arrive late and out of order: number 2 before number 1, or number 1 again after number 2.',
  },
  property(
    [
      schedules({
        nodes: [2, 3],
        faults: ['loss', 'duplication', 'delay', 'pause', 'partition', 'one-way', 'slow'],
        stableWithin: 20 * RETRANSMIT_MS,
      }),
      fc.integer({ min: 1, max: 3 }),
    ],
    (_student, schedule, count) => {
      const run = simulateNodes('ExactlyOnceNode', { schedule });
      run.start();
      const sent = requestAll(run, count);
      run.expectAlways('No duplication', () => noneDuplicated(run));
      run.play();
      run.expectEventually('Reliable delivery', () => allDelivered(run, sent), {
        within: 20 * RETRANSMIT_MS,
      });
    },
    { runs: 50 },
  ),
);
