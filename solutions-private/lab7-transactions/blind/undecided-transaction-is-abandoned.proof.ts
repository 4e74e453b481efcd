// https://github.com/MartinKalema/horizontal-scaling-convex/issues/158
import { scenario, simulate, transfer } from '../../../labs/lab7-transactions/testing.ts';

scenario('a coordinator restarts between two votes', () => {
  const run = simulate(3);
  run.isolate(1);
  run.ask(2, transfer('ann', 'bob', 30));
  run.runFor(50);
  run.crash(2);
  run.restart(2);
  run.heal();
  run.expectProgress();
});
