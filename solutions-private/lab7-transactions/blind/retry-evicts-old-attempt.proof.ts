import { scenario, simulate, transfer } from '../../../labs/lab7-transactions/testing.ts';

scenario('a commit is lost, and the request arrives at another server', () => {
  const run = simulate(3);
  run.drop('commits to 1', (_from, to, message) => to === 1 && message.type === 'commit');
  run.ask(2, transfer('ann', 'bob', 30));
  run.runFor(50);
  run.repeatRequests(0);
  run.runFor(50);
  run.dropNothing();
  run.expectProgress();
});
