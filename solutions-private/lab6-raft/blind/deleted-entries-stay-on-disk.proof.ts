import { balance, deposit, scenario, simulate } from '../../../labs/lab6-raft/testing.ts';

const request = (clientId: number, transaction = deposit(1)) =>
  ({ type: 'request', clientId, clientSeq: 1, account: 'a', transaction }) as const;

scenario('a repaired follower restarts and then votes', () => {
  const run = simulate(5);
  run.fireTimer(0, 'election');
  run.runFor(50);
  // Only nodes 0 and 1 get two entries of term 1.
  run.partition([0, 1], [2, 3, 4]);
  run.request(200, 0, request(200));
  run.request(201, 0, request(201));
  run.runFor(50);
  run.fireTimer(2, 'election');
  run.runFor(30);
  // Node 2 replaces them at node 0 with one entry, and commits it with nodes 0 and 3.
  run.heal();
  run.partition([0, 2, 3], [1, 4]);
  run.request(202, 2, request(202));
  run.runFor(50);
  // If the old entry 2 comes back, node 0's log ends in term 1, and it votes for node 1.
  run.crash(0);
  run.restart(0);
  run.heal();
  run.partition([0, 1, 4], [2, 3]);
  for (let attempt = 0; attempt < 2; attempt++) {
    run.fireTimer(1, 'election');
    run.runFor(30);
  }
  run.heal();
  run.client('a', balance);
  run.expectProgress();
});
