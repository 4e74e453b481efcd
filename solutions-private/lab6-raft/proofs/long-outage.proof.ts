import { deposit, scenario, simulate } from '../../../labs/lab6-raft/testing.ts';

scenario('the bank recovers after clients have retried for 4 seconds without a majority', () => {
  const run = simulate(3);
  const leader = run.leader();
  const followers = run.ids.filter((id) => id !== leader);
  for (const id of followers) run.crash(id);
  for (let i = 0; i < 16; i++) run.client(`${i}`.padEnd(100, 'a'), deposit(1));
  run.runFor(4000);
  for (const id of followers) run.restart(id);
  run.expectProgress();
});
