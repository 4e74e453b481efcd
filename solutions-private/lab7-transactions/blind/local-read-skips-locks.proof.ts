import { read, scenario, simulate, transfer } from '../../../labs/lab7-transactions/testing.ts';

scenario('an owner gets a read before the commit of an answered transfer', () => {
  const run = simulate(3);
  run.drop('commits to node 0', (_from, to, { type }) => to === 0 && type === 'commit');
  run.ask(2, transfer('ann', 'bob', 30));
  run.runFor(50);
  run.ask(0, read('ann'));
  run.runFor(50);
  run.dropNothing();
  run.expectProgress();
});
