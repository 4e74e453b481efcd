import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('a replica catches up from one that has a gap in its log', () => {
  const run = simulate(3);
  const ask = (clientId: number, to: number, amount: number): void => {
    const transaction = deposit(amount);
    run.request(clientId, to, { type: 'request', clientId, clientSeq: 1, account: 'a', transaction });
  };
  run.runFor(50);
  // Node 1 hears of slots 1 and 3, and node 0 of none. So node 0 pulls from node 1.
  run.drop(
    'some decisions, and the batches of the leader',
    (from, to, { type, slot }) =>
      (type === 'decided' && (to === 0 || slot === 2)) || (type === 'entries' && from === 2),
  );
  ask(200, 2, 1);
  ask(201, 2, 2);
  ask(202, 2, 4);
  run.runFor(600);
});
