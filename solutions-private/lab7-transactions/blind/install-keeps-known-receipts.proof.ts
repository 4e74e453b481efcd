// https://github.com/Fedomn/6.824/commit/d406a8700760a5cac5dee8a06c300d4cfa291f1c
import { move, scenario, simulate, transfer } from '../../../labs/lab7-transactions/testing.ts';

scenario('a transfer is repeated after its shard has come back', () => {
  const run = simulate(3);
  run.client(transfer('ann', 'amy', 10), move(0, 1, 1), transfer('ann', 'amy', 30), move(0, 0, 2));
  run.runFor(2000);
  // A late copy of the second transfer.
  run.request(100, 0, { ...transfer('ann', 'amy', 30), clientId: 100, clientSeq: 3 });
  run.runFor(300);
  run.expectProgress();
});
