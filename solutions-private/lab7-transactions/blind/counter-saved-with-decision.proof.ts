import { read, scenario, simulate, transfer } from '../../../labs/lab7-transactions/testing.ts';

scenario('an abort from before a restart arrives during the next transaction', () => {
  const run = simulate(3);
  // The first transaction of node 2 locks Ann, and is open at the crash.
  run.isolate(1);
  run.ask(2, read('ann', 'bob'));
  run.runFor(50);
  run.crash(2);
  run.restart(2);
  // Node 0 repeats its vote, and the abort is slow.
  run.slow(2, 0, 200);
  run.runFor(70);
  // The next transaction must not count another copy of that vote.
  run.heal();
  run.isolate(1);
  run.ask(2, transfer('ann', 'bob', 30));
  run.runFor(220);
  run.heal();
  run.runFor(200);
  run.expectProgress();
});
