// https://github.com/citusdata/citus/issues/1030
import { scenario, simulate, transfer } from '../../../labs/lab7-transactions/testing.ts';

scenario('a shard restarts after its yes, while the other vote is missing', () => {
  const run = simulate(3);
  run.isolate(1);
  run.ask(2, transfer('ann', 'bob', 30));
  run.runFor(50);
  run.crash(0);
  run.restart(0);
  run.runFor(40);
  run.heal();
  run.runFor(200);
  run.expectProgress();
});
