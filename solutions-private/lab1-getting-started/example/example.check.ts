import { fc, labTest, property } from 'harness/author';
import type { Lab1 } from '../../../labs/lab1-getting-started/checks/interface.ts';
import {
  RETRANSMIT_MS,
  requestSend,
  simulateNodes,
} from '../../../labs/lab1-getting-started/checks/support/ping-runs.ts';

labTest<Lab1>(
  'example',
  property([fc.constant(null)], () => {
    const run = simulateNodes('ExactlyOnceNode', { nodes: 2 });
    run.start();
    run.drop('every ping', (_from, _to, { type }) => type === 'ping');
    requestSend(run, { from: 0, to: 1, text: 'hello' });
    run.runFor(RETRANSMIT_MS / 2);
    run.drop('every pong', (_from, _to, { type }) => type === 'pong');
    run.runFor(RETRANSMIT_MS);
    run.dropNothing();
    run.runFor(RETRANSMIT_MS);
  }),
);
