import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('a new replica votes before its state arrives', () => {
  const run = simulate(5, [0, 1, 2]);
  const ask = (clientId: number, to: number, transaction: ReturnType<typeof deposit>): void => {
    const account = transaction.type === 'reconfigure' ? '' : 'a';
    run.request(clientId, to, { type: 'request', clientId, clientSeq: 1, account, transaction });
  };
  run.client('a', deposit(5));
  run.expectProgress();
  run.runFor(1000);
  run.drop('states to node 3', (_from, to, { type }) => type === 'state-part' && to === 3);
  ask(200, 2, { type: 'reconfigure', replicas: [2, 3, 4] });
  run.runFor(2000);
  // Only nodes 3 and 4 vote for the deposit, and only node 4 knows that it is decided.
  run.drop(
    'states, decisions, and accepts to node 2',
    (_from, to, { type }) =>
      ['state-part', 'decided', 'entries'].includes(type) || (type === 'accept' && to === 2),
  );
  ask(201, 4, deposit(7));
  run.runFor(50);
  run.crash(4);
  run.runFor(50);
  run.dropNothing();
  run.runFor(3000);
  run.client('a', deposit(1));
  run.expectProgress();
});
