import { read, scenario, simulate, transfer } from '../../../labs/lab7-transactions/testing.ts';

scenario('the abort of the first attempt is slow', () => {
  const run = simulate(3);
  // A read holds bob for a while.
  run.drop('commits to 1', (_from, to, message) => to === 1 && message.type === 'commit');
  run.ask(1, read('bob'));
  run.runFor(30);
  run.slow(1, 2, 30);
  run.ask(2, transfer('ann', 'bob', 30));
  run.runFor(25);
  // The no arrives after ann's yes, and the abort for ann stays on its way.
  run.slow(2, 0, 400);
  run.runFor(40);
  run.heal();
  run.dropNothing();
  run.drop('commits to 0', (_from, to, message) => to === 0 && message.type === 'commit');
  run.runFor(500);
  run.dropNothing();
  run.expectProgress();
});
