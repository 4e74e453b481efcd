import { balance, deposit, scenario, simulate } from '../../../labs/lab6-raft/testing.ts';

const request = (clientId: number, transaction = deposit(1)) =>
  ({ type: 'request', clientId, clientSeq: 1, account: 'a', transaction }) as const;

scenario('a node leads again after its entries were replaced', () => {
  const run = simulate(5);
  run.fireTimer(0, 'election');
  run.runFor(50);
  // Node 1 alone confirms entries 1 and 2 of term 1.
  run.partition([0, 1], [2, 3, 4]);
  run.request(200, 0, request(200));
  run.request(201, 0, request(201));
  run.runFor(50);
  // Node 2 replaces them everywhere with one entry.
  run.fireTimer(2, 'election');
  run.runFor(30);
  run.heal();
  run.request(202, 2, request(202));
  run.runFor(50);
  // Node 0 leads again. Its new entry 2 reaches only node 2, so the old confirmation must not count.
  run.fireTimer(0, 'election');
  run.runFor(50);
  run.partition([0, 2], [1, 3, 4]);
  run.request(203, 0, request(203));
  run.runFor(50);
  // The other three elect a leader without that entry.
  run.leader(1, 3, 4);
  run.heal();
  run.client('a', balance);
  run.expectProgress();
});
