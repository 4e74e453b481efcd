// https://github.com/ColorsWind/6.824-LABS-2022/commit/945f540dd454f922de4248e7e39167b339267b56
import { scenario, simulate, transfer } from '../../../labs/lab7-transactions/testing.ts';

scenario('a request aborts once at each server', () => {
  const run = simulate(3);
  run.drop('commits to node 1', (_from, to, { type }) => to === 1 && type === 'commit');
  run.ask(2, transfer('ann', 'bob', 30));
  run.runFor(50);
  // Bob stays locked until this client has tried all servers.
  run.client(transfer('bob', 'cat', 5));
  run.runFor(1300);
  run.dropNothing();
  run.expectProgress();
});
