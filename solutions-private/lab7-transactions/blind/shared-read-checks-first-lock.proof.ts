import { read, scenario, simulate, transfer } from '../../../labs/lab7-transactions/testing.ts';

scenario('a read meets the lock of a read, and then that of a transfer', () => {
  const run = simulate(3);
  run.drop('commits to node 0', (_from, to, { type }) => to === 0 && type === 'commit');
  run.ask(1, read('amy'));
  run.runFor(50);
  run.ask(1, transfer('ann', 'bob', 30));
  run.runFor(50);
  // The transfer has its answer, but Ann still has her old balance.
  run.ask(2, read('ann', 'amy'));
  run.runFor(50);
  run.dropNothing();
  run.expectProgress();
});
