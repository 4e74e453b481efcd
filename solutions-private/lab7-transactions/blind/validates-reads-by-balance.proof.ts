import { read, scenario, simulate, transfer } from '../../../labs/lab7-transactions/testing.ts';

scenario('money moves back and forth during a read', () => {
  const run = simulate(3);
  const letOnlyLookAt = (node: number): void => {
    run.dropNothing();
    run.drop('other looks', (_from, to, message) => message.type === 'look' && to !== node);
  };
  const pay = (from: string, to: string): void => {
    letOnlyLookAt(-1);
    run.runFor(20);
    run.ask(0, transfer(from, to, 30));
    run.runFor(60);
  };
  letOnlyLookAt(0);
  run.ask(2, read('ann', 'bob'));
  run.runFor(130);
  pay('ann', 'bob');
  // The first pass ends, and the second sees bob at once.
  letOnlyLookAt(1);
  run.runFor(250);
  pay('bob', 'ann');
  run.dropNothing();
  run.runFor(250);
  run.expectProgress();
});
