import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('clients keep asking a leader whose backoff has grown', () => {
  const run = simulate(3);
  const ask = (clientId: number, to: number, amount: number): void => {
    const transaction = deposit(amount);
    run.request(clientId, to, { type: 'request', clientId, clientSeq: 1, account: 'a', transaction });
  };
  run.runFor(50);
  run.drop('promises and learns', (_from, _to, { type }) => type === 'promise' || type === 'learn');
  ask(200, 2, 5);
  run.runFor(2000);
  run.client('b', deposit(1));
  run.runFor(300);
  run.client('c', deposit(2));
  run.runFor(1000);
  run.dropNothing();
  run.expectProgress();
});
