import { scenario, simulate, transfer } from '../../../labs/lab7-transactions/testing.ts';

scenario('a commit is lost, and the client goes on with other accounts', () => {
  const run = simulate(3);
  run.drop('commits to 1', (_from, to, message) => to === 1 && message.type === 'commit');
  run.client(transfer('ann', 'bob', 30), transfer('amy', 'cat', 5));
  run.runFor(300);
  run.dropNothing();
  run.expectProgress();
});
