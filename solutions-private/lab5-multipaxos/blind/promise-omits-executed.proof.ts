import { balance, deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('a leader that lags gets a promise, but no decisions', () => {
  const run = simulate(3);
  run.runFor(50);
  run.drop('slots to 1', (_from, to, message) => to === 1 && ['accept', 'decided'].includes(message.type));
  run.client('a', deposit(5));
  run.expectProgress();
  run.runFor(50);
  run.crash(2);
  run.dropNothing();
  run.drop('decisions to 1', (_from, to, message) => to === 1 && message.type === 'decided');
  run.client('a', balance);
  run.runFor(3000);
  run.dropNothing();
  run.expectProgress();
});
