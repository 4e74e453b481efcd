// https://github.com/Zhangwanghe/6.824/commit/552cb732c226e68b1dd5ca63330980ca3c2f7f9c
import { balance, deposit, scenario, simulate } from '../../../labs/lab6-raft/testing.ts';

const request = (clientId: number) =>
  ({ type: 'request', clientId, clientSeq: 1, account: 'a', transaction: deposit(1) }) as const;

scenario('a restarted replica sends its snapshot before it takes another', () => {
  const run = simulate(3, 3);
  run.fireTimer(0, 'election');
  run.runFor(50);
  run.crash(2);
  for (const client of [200, 201, 202]) run.request(client, 0, request(client));
  run.runFor(200);
  run.crash(0);
  run.restart(0);
  run.restart(2);
  run.fireTimer(0, 'election');
  run.runFor(200);
  // Node 2 applies this deposit to the state that it received.
  run.request(203, 0, request(203));
  run.runFor(200);
  run.client('a', balance);
  run.expectProgress();
});
