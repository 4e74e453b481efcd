import { balance, deposit, scenario, simulate } from '../../../labs/lab6-raft/testing.ts';

const request = (clientId: number) =>
  ({ type: 'request', clientId, clientSeq: 1, account: 'a', transaction: deposit(1) }) as const;

scenario('a deposit arrives after the next read of its client', () => {
  const run = simulate(3);
  run.fireTimer(0, 'election');
  run.runFor(150);
  // The client has given up on its deposit, which is still in flight.
  run.request(200, 0, { ...request(200), clientSeq: 2, transaction: balance });
  run.runFor(100);
  run.request(200, 0, request(200));
  run.request(201, 0, request(201));
  run.runFor(250);
  run.client('a', balance);
  run.expectProgress();
});
