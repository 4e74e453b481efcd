import { balance, deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('a voter restarts, promises, and restarts again', () => {
  const run = simulate(3);
  run.runFor(50);
  run.drop(
    'decisions, and accepts to 1',
    (_from, to, message) => message.type === 'decided' || (message.type === 'accept' && to === 1),
  );
  run.client('a', deposit(5));
  run.expectProgress();
  run.crash(2);
  run.crash(0);
  run.restart(0);
  run.dropNothing();
  run.drop('promises', (_from, _to, message) => message.type === 'promise');
  run.runFor(1500);
  run.crash(0);
  run.restart(0);
  run.dropNothing();
  run.client('a', balance);
  run.expectProgress();
});
