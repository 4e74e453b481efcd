import { balance, deposit, scenario, simulate } from '../../../labs/lab6-raft/testing.ts';

const request = (clientId: number, transaction = deposit(1)) =>
  ({ type: 'request', clientId, clientSeq: 1, account: 'a', transaction }) as const;

scenario('a deposed leader applies another command at the index of a waiting request', () => {
  const run = simulate(3);
  run.fireTimer(0, 'election');
  run.runFor(50);
  // Client 200 waits for entry 1, which never leaves node 0.
  run.isolate(0);
  run.request(200, 0, request(200, deposit(5)));
  // Node 1 commits another client's deposit at that index.
  run.fireTimer(1, 'election');
  run.runFor(50);
  run.request(201, 1, request(201, deposit(7)));
  run.runFor(50);
  // Node 0 applies it. Client 200 must not get its result.
  run.heal();
  run.runFor(300);
  run.client('a', balance);
  run.expectProgress();
});
