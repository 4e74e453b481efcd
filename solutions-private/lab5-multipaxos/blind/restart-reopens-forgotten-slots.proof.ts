import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('a leader that missed its removal returns after the others have restarted', () => {
  const run = simulate(3);
  const ask = (clientId: number, to: number, amount: number): void => {
    const transaction = deposit(amount);
    run.request(clientId, to, { type: 'request', clientId, clientSeq: 1, account: 'a', transaction });
  };
  run.runFor(50);
  run.isolate(2);
  run.runFor(1000);
  run.client('', { type: 'reconfigure', replicas: [0, 1] });
  run.runFor(3000);
  for (const id of [0, 1]) run.crash(id);
  for (const id of [0, 1]) run.restart(id);
  run.runFor(500);
  ask(200, 2, 5);
  run.drop('states', (_from, _to, { type }) => type === 'state-part');
  run.heal();
  run.runFor(5000);
});
