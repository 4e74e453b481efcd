import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('a leader that missed hundreds of slots gets a request before it catches up', () => {
  const run = simulate(3);
  const ask = (clientId: number, to: number, amount: number): void => {
    const transaction = deposit(amount);
    run.request(clientId, to, { type: 'request', clientId, clientSeq: 1, account: 'a', transaction });
  };
  // The others can't forget their votes while node 2 is down.
  run.crash(2);
  run.client('a', ...Array.from({ length: 450 }, () => deposit(1)));
  run.expectProgress();
  // Node 2 leads again, and knows of the old slots only through promises.
  run.drop('missed slots', (_from, _to, { type }) => type === 'entries');
  run.restart(2);
  ask(200, 2, 5);
  run.runFor(3000);
});
