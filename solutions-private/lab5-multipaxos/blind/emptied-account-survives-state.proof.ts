import { deposit, scenario, simulate, withdrawal } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('an account is emptied while a replica is removed', () => {
  const run = simulate(3);
  run.client('a', deposit(5));
  run.expectProgress();
  run.runFor(1000);
  run.client('', { type: 'reconfigure', replicas: [0, 1] });
  run.expectProgress();
  run.runFor(1000);
  run.crash(2);
  run.client('a', withdrawal(5));
  run.expectProgress();
  run.runFor(1000);
  run.restart(2);
  run.client('', { type: 'reconfigure', replicas: [0, 1, 2] });
  run.expectProgress();
  run.runFor(1000);
  run.client('a', deposit(1));
  run.expectProgress();
});
