// https://github.com/yitianhao/UWCSE452_DistributedSystemsLab/commit/cb22ebdafad17c37e7ba50e8add00fe907efb995
import { move, read, scenario, simulate } from '../../../labs/lab7-transactions/testing.ts';

scenario('a shard comes back before its install is confirmed', () => {
  const run = simulate(3);
  run.drop('every installed', (_from, _to, { type }) => type === 'installed');
  // The new owner answers the first move when the client repeats it there.
  run.client(move(0, 1, 1), move(0, 0, 2), read('ann'));
  run.runFor(1500);
  run.dropNothing();
  run.expectProgress();
});
