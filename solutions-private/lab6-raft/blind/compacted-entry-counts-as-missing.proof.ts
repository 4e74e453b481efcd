import { balance, deposit, scenario, simulate } from '../../../labs/lab6-raft/testing.ts';

const request = (clientId: number) =>
  ({ type: 'request', clientId, clientSeq: 1, account: 'a', transaction: deposit(1) }) as const;

scenario('a follower takes a snapshot beyond the last confirmation that arrived', () => {
  const run = simulate(3, 4);
  const pay = (...clients: number[]): void => {
    for (const client of clients) {
      run.request(client, 0, request(client));
      run.runFor(30);
    }
  };
  run.fireTimer(0, 'election');
  run.runFor(50);
  pay(200, 201, 202, 203);
  // The leader has a snapshot at index 4. Node 1 restarts, and next learns that index 5 is committed.
  run.crash(1);
  pay(204);
  run.cut(1, 0);
  run.restart(1);
  run.runFor(200);
  // Its snapshot now covers index 5, but its confirmations were lost.
  run.crash(2);
  run.heal();
  run.client('a', balance);
  run.expectProgress();
});
