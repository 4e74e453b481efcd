import { deposit, scenario, simulate } from '../../../labs/lab6-raft/testing.ts';

const request = (clientId: number, transaction = deposit(1), clientSeq = 1) =>
  ({ type: 'request', clientId, clientSeq, account: 'a', transaction }) as const;

scenario('a known client repeats a request that a follower has only in a snapshot', () => {
  const run = simulate(3, 2);
  const leader = run.leader();
  const follower = (leader + 1) % 3;
  run.runFor(50);
  run.request(200, leader, request(200));
  run.runFor(200);
  run.isolate(follower);
  run.request(200, leader, request(200, deposit(2), 2));
  for (let id = 201; id < 208; id++) run.request(id, leader, request(id));
  run.runFor(80);
  run.heal();
  run.runFor(500);
  run.request(200, run.leader(), request(200, deposit(2), 2));
  run.runFor(300);
});
