// Your own tests, which cost no points. Run them with:  npm run lab3 -- --test
// docs/for-students/own-tests.md lists what a scenario can do.
import { expect, scenario, simulate, withAdversary } from '../../labs/lab3-failure-detector/testing.ts';

scenario('each side of a partition has its own leader', () => {
  const run = simulate(3);
  run.partition([0, 1], [2]);
  run.runFor(2000);
  expect(run.leaderOf(0), 'the leader of node 0').toBe(1);
  run.heal();
  run.expectProgress();
});

scenario(
  'nodes agree after random faults',
  withAdversary({ runs: 10 }, (schedule) => {
    const run = simulate(schedule);
    run.play();
    run.expectProgress();
  }),
);
