import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('the removed replicas restart before the new ones have heard of the change', () => {
  const run = simulate(5, [0, 1, 2]);
  run.client('a', deposit(5));
  run.expectProgress();
  run.runFor(1000);
  run.partition([0, 1, 2], [3, 4]);
  run.client('', { type: 'reconfigure', replicas: [3, 4] });
  run.runFor(2000);
  for (const id of [0, 1, 2]) run.crash(id);
  for (const id of [0, 1, 2]) run.restart(id);
  run.heal();
  run.client('a', deposit(1));
  run.expectProgress();
});
