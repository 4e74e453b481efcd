// https://github.com/cockroachdb/cockroach/issues/10023
import { scenario, simulate, transfer } from '../../../labs/lab7-transactions/testing.ts';

scenario('a transfer inside one shard is repeated at another server', () => {
  const run = simulate(3);
  run.ask(0, transfer('ann', 'amy', 30));
  run.runFor(50);
  run.repeatRequests(1);
  run.runFor(50);
  run.expectProgress();
});
