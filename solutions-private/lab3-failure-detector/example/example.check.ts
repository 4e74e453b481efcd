import { fc, labTest, property } from 'harness/author';
import type { Lab3 } from '../../../labs/lab3-failure-detector/checks/interface.ts';
import { DELTA, runLeaders } from '../../../labs/lab3-failure-detector/checks/runs.ts';

labTest<Lab3>(
  'example',
  property([fc.constant(null)], () => {
    const run = runLeaders({ nodes: [0, 1], shownSteps: Number.POSITIVE_INFINITY });
    run.start();
    run.runFor(1.5 * DELTA);
    run.crash(1);
    run.runFor(2 * DELTA);
    run.restart(1);
    run.runFor(2 * DELTA);
  }),
);
