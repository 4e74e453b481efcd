/** The correct runs that the handout shows. `rules.json` chooses their steps. */
import { labTest } from 'harness/author';
import { DELTA, runDetectors, runLeaders } from '../../../labs/lab3-failure-detector/checks/runs.ts';

labTest('picture-failure-detector', () => {
  const run = runDetectors({ nodes: [0, 1], shownSteps: Number.POSITIVE_INFINITY });
  run.route('each message takes 5 ms', () => [5]);
  run.start();
  run.runFor(1.5 * DELTA);
  run.crash(1);
  run.runFor(2 * DELTA);
  run.restart(1);
  run.runFor(1.5 * DELTA);
});

labTest('picture-leader-node', () => {
  const run = runLeaders({ nodes: [0, 1, 2], shownSteps: Number.POSITIVE_INFINITY });
  run.route('each message takes 5 ms', () => [5]);
  run.start();
  run.runFor(DELTA / 2);
  run.crash(2);
  run.runFor(1.5 * DELTA);
});
