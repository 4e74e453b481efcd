import { scenario, simulate, transfer } from '../../../labs/lab7-transactions/testing.ts';

scenario('a shard crashes between its repeat timer and its flush', () => {
  const run = simulate(3);
  // The timing depends on the delays, so try a few offsets from node 1's timer.
  for (let lead = 12; lead <= 22; lead += 2) {
    run.crash(1);
    run.restart(1);
    run.runFor(100 - lead);
    run.ask(2, transfer('ann', 'bob', 3));
    run.runFor(lead + 1);
    run.crash(1);
    run.runFor(40);
    run.restart(1);
    run.runFor(400);
  }
  run.expectProgress();
});
