// https://github.com/MartinKalema/horizontal-scaling-convex/issues/151
import { scenario, simulate, transfer } from '../../../labs/lab7-transactions/testing.ts';

scenario('a shard misses a commit, and is cut off for a long time', () => {
  const run = simulate(3);
  run.drop('commits to node 1', (_from, to, { type }) => to === 1 && type === 'commit');
  run.ask(2, transfer('ann', 'bob', 30));
  run.runFor(50);
  run.isolate(1);
  run.dropNothing();
  run.runFor(3500);
  run.heal();
  run.expectProgress();
});
