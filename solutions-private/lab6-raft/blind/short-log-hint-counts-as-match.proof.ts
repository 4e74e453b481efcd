import { balance, deposit, scenario, simulate } from '../../../labs/lab6-raft/testing.ts';

const request = (clientId: number, transaction = deposit(1)) =>
  ({ type: 'request', clientId, clientSeq: 1, account: 'a', transaction }) as const;

scenario('a follower has a log that is both too short and from another leader', () => {
  const run = simulate(3);
  const old = run.leader();
  run.runFor(50);
  // The old leader alone gets entries 2 and 3.
  run.isolate(old);
  run.request(200, old, request(200));
  run.request(201, old, request(201));
  const leader = run.leader(...run.ids.filter((id) => id !== old));
  const third = 3 - old - leader;
  run.runFor(50);
  // After its no-op, the new leader alone gets entries 3 and 4.
  run.isolate(leader);
  run.request(202, leader, request(202));
  run.request(203, leader, request(203));
  // The old leader rejects a heartbeat, because its log ends at 3. It gets no entries.
  run.heal();
  run.isolate(third);
  run.drop('all entries', (_from, _to, { entries }) => Array.isArray(entries) && entries.length > 0);
  run.runFor(120);
  // The next request makes the leader count. Entry 3 is still in its log alone.
  run.request(204, leader, request(204));
  run.crash(leader);
  run.heal();
  run.dropNothing();
  run.client('a', balance);
  run.expectProgress();
});
