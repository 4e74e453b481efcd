import { read, scenario, simulate, transfer } from '../../../labs/lab7-transactions/testing.ts';

scenario('a shard restarts between the votes of a read', () => {
  const run = simulate(3);
  run.cut(2, 1);
  run.ask(2, read('ann', 'bob'));
  run.runFor(40);
  run.crash(0);
  run.restart(0);
  run.ask(0, transfer('ann', 'bob', 30));
  run.runFor(50);
  run.heal();
  run.runFor(300);
  run.expectProgress();
});
