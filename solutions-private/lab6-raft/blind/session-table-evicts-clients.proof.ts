import { balance, deposit, scenario, simulate } from '../../../labs/lab6-raft/testing.ts';

const request = (clientId: number, transaction = deposit(1)) =>
  ({ type: 'request', clientId, clientSeq: 1, account: 'a', transaction }) as const;

scenario('a retry arrives after many other clients were served', () => {
  const run = simulate(3);
  const leader = run.leader();
  run.request(200, leader, request(200, deposit(5)));
  run.runFor(50);
  // 32 other clients make one deposit each.
  for (let client = 201; client <= 232; client++) {
    run.request(client, leader, request(client));
    run.runFor(25);
  }
  // The first client has missed its answer and asks again. Its deposit must not count twice.
  run.request(200, leader, request(200, deposit(5)));
  run.runFor(50);
  run.client('a', balance);
  run.expectProgress();
});
