import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('a voter misses a whole round', () => {
  const run = simulate(3);
  run.runFor(50);
  run.drop('accepts, except to 0', (_from, to, message) => message.type === 'accept' && to !== 0);
  run.client('a', deposit(1));
  run.runFor(60);
  run.crash(2);
  run.dropNothing();
  run.drop(
    'all of node 0 but heartbeats',
    (from, to, message) => (from === 0 || to === 0) && !message.type.startsWith('heartbeat'),
  );
  run.restart(2);
  run.client('a', deposit(2));
  run.runFor(2000);
  run.dropNothing();
  run.drop('decisions to 0', (_from, to, message) => to === 0 && message.type === 'decided');
  run.runFor(300);
  run.dropNothing();
  run.expectProgress();
});
