import { deposit, scenario, simulate } from '../../../labs/lab6-raft/testing.ts';

const request = (clientId: number, transaction = deposit(1), clientSeq = 1) =>
  ({ type: 'request', clientId, clientSeq, account: 'a', transaction }) as const;
const deposits = (length: number) => Array.from({ length }, () => deposit(1));

scenario('a follower gets a snapshot of entries that it has stored but not applied', () => {
  const run = simulate(3, 4);
  const leader = run.leader();
  const follower = (leader + 1) % 3;
  run.runFor(50);
  run.client('a', ...deposits(3));
  run.expectProgress();
  run.runFor(200);
  // The follower stores entry 4, but its confirmation is lost.
  run.cut(follower, leader);
  run.request(200, leader, request(200));
  run.runFor(200);
  run.heal();
  run.runFor(200);
  run.client('a', deposit(1));
  run.expectProgress();
  run.runFor(300);
});
