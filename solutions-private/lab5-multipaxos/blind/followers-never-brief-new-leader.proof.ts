import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('the next leader misses the hand-over, which a quorum completes', () => {
  const run = simulate(5, [0, 1, 2]);
  run.client('a', deposit(5));
  run.expectProgress();
  run.runFor(1000);
  run.drop('the hand-over to node 4', (_from, to, { type }) => to === 4 && !type.startsWith('heartbeat'));
  run.client('', { type: 'reconfigure', replicas: [2, 3, 4] });
  run.runFor(2000);
  run.dropNothing();
  run.client('a', deposit(1));
  run.expectProgress();
});
