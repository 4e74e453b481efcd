import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('a leader returns with a proposal for a slot that others have decided', () => {
  const run = simulate(3);
  const ask = (clientId: number, to: number, amount: number): void => {
    const transaction = deposit(amount);
    run.request(clientId, to, { type: 'request', clientId, clientSeq: 1, account: 'a', transaction });
  };
  run.runFor(50);
  // Node 2 proposes 5 for slot 1 and keeps trying, while the others decide 7.
  run.isolate(2);
  ask(200, 2, 5);
  run.runFor(250);
  ask(201, 1, 7);
  run.runFor(100);
  // Node 2 finishes phase 1 before it catches up.
  run.drop('decisions to node 2', (_from, to, { type }) => type === 'decided' && to === 2);
  run.heal();
  run.runFor(2000);
});
