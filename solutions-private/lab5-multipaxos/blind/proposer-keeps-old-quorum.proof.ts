import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('three replicas become five, and their leader is cut off for a while', () => {
  const run = simulate(5, [2, 3, 4]);
  const ask = (clientId: number, to: number, transaction: ReturnType<typeof deposit>): void => {
    const account = transaction.type === 'reconfigure' ? '' : 'a';
    run.request(clientId, to, { type: 'request', clientId, clientSeq: 1, account, transaction });
  };
  run.runFor(50);
  ask(200, 4, { type: 'reconfigure', replicas: [0, 1, 2, 3, 4] });
  run.runFor(1000);
  run.partition([0, 1, 2], [3, 4]);
  run.runFor(1000);
  ask(201, 2, deposit(7));
  run.runFor(200);
  // Node 4 hears of the higher round, but gets only two promises.
  run.drop(
    'logs, and promises of the majority',
    (from, _to, { type }) => type === 'log' || (type === 'promise' && from < 3),
  );
  run.heal();
  ask(202, 4, deposit(5));
  run.runFor(2000);
});
