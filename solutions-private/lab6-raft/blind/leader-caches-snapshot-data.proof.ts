import { deposit, scenario, simulate } from '../../../labs/lab6-raft/testing.ts';

const deposits = (length: number) => Array.from({ length }, () => deposit(1));

scenario('a follower needs two snapshots from one leader', () => {
  const run = simulate(3, 4);
  const leader = run.leader();
  const follower = (leader + 1) % 3;
  run.runFor(50);
  for (let outage = 0; outage < 2; outage++) {
    run.isolate(follower);
    run.client('a', ...deposits(6));
    run.expectProgress();
    run.heal();
    run.runFor(400);
  }
  run.client('a', deposit(1));
  run.expectProgress();
  run.runFor(300);
});
