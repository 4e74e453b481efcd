import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('a replica is down while both of its peers are replaced', () => {
  const run = simulate(5, [2, 3, 4]);
  run.client('a', deposit(5));
  run.expectProgress();
  run.runFor(1000);
  run.crash(4);
  run.client('', { type: 'reconfigure', replicas: [0, 1, 4] });
  run.expectProgress();
  run.runFor(3000);
  run.crash(2);
  run.crash(3);
  run.restart(4);
  run.runFor(2000);
  run.client('a', deposit(1));
  run.expectProgress();
});
