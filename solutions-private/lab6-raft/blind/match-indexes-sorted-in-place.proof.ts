// https://github.com/Zhangwanghe/6.824/commit/46e1666f3043392696384372beb0b4cfb58fa176
import { balance, deposit, scenario, simulate } from '../../../labs/lab6-raft/testing.ts';

const request = (clientId: number) =>
  ({ type: 'request', clientId, clientSeq: 1, account: 'a', transaction: deposit(1) }) as const;

scenario('a leader of five reaches only its first follower', () => {
  const run = simulate(5);
  run.fireTimer(0, 'election');
  run.runFor(150);
  // Node 1 confirms the entry, and then a heartbeat.
  run.partition([0, 1], [2, 3, 4]);
  run.request(200, 0, request(200));
  run.runFor(200);
  run.leader(2, 3, 4);
  run.heal();
  run.client('a', balance);
  run.expectProgress();
});
