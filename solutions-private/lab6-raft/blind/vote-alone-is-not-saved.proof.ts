import { deposit, scenario, simulate } from '../../../labs/lab6-raft/testing.ts';

scenario('voters refuse one candidate, back a second, restart, and hear from a third', () => {
  const run = simulate(5);
  // Node 4 enters term 1, but misses its no-op.
  run.drop('entries for node 4', (_from, to, message) => to === 4 && message.type === 'append-entries');
  run.fireTimer(0, 'election');
  run.runFor(90);
  run.drop('all entries and heartbeats', (_from, _to, message) => message.type === 'append-entries');
  const campaign = (candidate: number): void => {
    run.heal();
    for (const other of [1, 3, 4]) if (other !== candidate) run.isolate(other);
    run.fireTimer(candidate, 'election');
    run.runFor(60);
  };
  // Nodes 0 and 2 refuse node 4, and store term 2 without a vote.
  campaign(4);
  // Their votes for node 1 change neither the term nor the log.
  campaign(1);
  for (const voter of [0, 2]) {
    run.crash(voter);
    run.restart(voter);
  }
  // They must refuse node 3 in the same term.
  campaign(3);
  run.heal();
  run.dropNothing();
  run.client('a', deposit(5));
  run.expectProgress();
});
