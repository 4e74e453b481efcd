import { balance, deposit, scenario, simulate, withdrawal } from '../../../labs/lab6-raft/testing.ts';

const request = (clientId: number, transaction = deposit(1)) =>
  ({ type: 'request', clientId, clientSeq: 1, account: 'a', transaction }) as const;

scenario('a copy of a refused withdrawal arrives after a deposit', () => {
  const run = simulate(3);
  const leader = run.leader();
  // The account is empty, so the bank refuses.
  run.request(200, leader, request(200, withdrawal(5)));
  run.runFor(50);
  run.request(201, leader, request(201, deposit(8)));
  run.runFor(50);
  // The money is there now, but the repeated request must keep its first result.
  run.request(200, leader, request(200, withdrawal(5)));
  run.runFor(50);
  run.client('a', balance);
  run.expectProgress();
});
