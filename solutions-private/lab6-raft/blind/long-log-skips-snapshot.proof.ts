import { deposit, scenario, simulate } from '../../../labs/lab6-raft/testing.ts';

const request = (clientId: number, transaction = deposit(1), clientSeq = 1) =>
  ({ type: 'request', clientId, clientSeq, account: 'a', transaction }) as const;
const deposits = (length: number) => Array.from({ length }, () => deposit(1));

scenario('a deposed leader with a long tail needs a snapshot, and is needed for a majority', () => {
  const run = simulate(3, 4);
  const old = run.leader();
  run.runFor(50);
  run.isolate(old);
  for (let id = 200; id < 210; id++) run.request(id, old, request(id));
  const leader = run.leader(...run.ids.filter((id) => id !== old));
  run.client('b', ...deposits(4));
  run.expectProgress();
  run.crash(3 - old - leader);
  run.heal();
  run.client('b', deposit(1));
  run.expectProgress();
});
