import { balance, deposit, scenario, simulate, withdrawal } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('an account is emptied, and all replicas restart', () => {
  const run = simulate(3);
  run.client('a', deposit(5));
  run.expectProgress();
  // The replicas store a checkpoint after each request.
  run.runFor(300);
  run.client('a', withdrawal(5));
  run.expectProgress();
  run.runFor(300);
  for (const id of run.ids) run.crash(id);
  for (const id of run.ids) run.restart(id);
  run.client('a', balance);
  run.expectProgress();
});
