import { balance, deposit, scenario, simulate } from '../../../labs/lab6-raft/testing.ts';

const request = (clientId: number, transaction = deposit(1)) =>
  ({ type: 'request', clientId, clientSeq: 1, account: 'a', transaction }) as const;

scenario('a heartbeat of an earlier term arrives after its sender leads again', () => {
  const run = simulate(3);
  run.fireTimer(0, 'election');
  run.runFor(90);
  // A read starts round 1 of term 1. That round's message to node 1 is slow.
  run.slow(0, 1, 250);
  run.request(200, 0, request(200, balance));
  run.runFor(20);
  run.heal();
  run.runFor(30);
  // Node 2 leads term 2, and node 0 term 3. Then node 1 rejects the slow message, with term 3.
  run.fireTimer(2, 'election');
  run.runFor(90);
  run.fireTimer(0, 'election');
  run.runFor(200);
  // Node 1 takes over behind node 0's back, and answers a deposit.
  run.isolate(0);
  run.fireTimer(1, 'election');
  run.runFor(90);
  run.request(201, 1, request(201, deposit(5)));
  run.runFor(90);
  // Nobody has confirmed round 1 of term 3, so node 0 must not answer this read.
  run.request(202, 0, request(202, balance));
  run.runFor(150);
  run.heal();
  run.client('a', balance);
  run.expectProgress();
});
