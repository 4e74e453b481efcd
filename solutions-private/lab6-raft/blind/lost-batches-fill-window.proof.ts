import { deposit, scenario, simulate } from '../../../labs/lab6-raft/testing.ts';

const deposits = (length: number) => Array.from({ length }, () => deposit(1));

scenario('a follower misses forty batches, and is then needed for a majority', () => {
  const run = simulate(3);
  const leader = run.leader();
  const follower = (leader + 1) % 3;
  run.runFor(50);
  run.crash(follower);
  run.client('a', ...deposits(40));
  run.expectProgress();
  run.restart(follower);
  run.crash(3 - leader - follower);
  run.client('a', deposit(1));
  run.expectProgress();
});
