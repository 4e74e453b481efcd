import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('a voter restarts after it has voted twice for one value', () => {
  const run = simulate(3);
  run.runFor(50);
  // Only node 0 votes for the first deposit in slot 1.
  run.drop('accepts, except to 0', (_from, to, message) => message.type === 'accept' && to !== 0);
  run.client('a', deposit(1));
  run.runFor(60);
  // In a higher round, only node 1 votes for the second.
  run.crash(2);
  run.dropNothing();
  run.drop(
    'all but a vote of 1',
    (_from, to, message) =>
      (message.type === 'prepare' && to === 0) || (message.type === 'accept' && to !== 1),
  );
  run.restart(2);
  run.client('a', deposit(2));
  run.runFor(80);
  // Nodes 0 and 2 decide the first, and only node 2 knows.
  run.crash(2);
  run.dropNothing();
  run.drop(
    'all to 1, and decisions',
    (_from, to, message) =>
      message.type === 'decided' || (to === 1 && ['prepare', 'accept'].includes(message.type)),
  );
  run.restart(2);
  run.runFor(60);
  run.crash(2);
  run.crash(0);
  run.restart(0);
  run.dropNothing();
  run.expectProgress();
});
