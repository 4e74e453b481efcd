import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('two replicas restart while two changes are pending', () => {
  const run = simulate(5, [0, 1, 2]);
  const ask = (clientId: number, to: number, transaction: ReturnType<typeof deposit>): void => {
    const account = transaction.type === 'reconfigure' ? '' : 'a';
    run.request(clientId, to, { type: 'request', clientId, clientSeq: 1, account, transaction });
  };
  run.runFor(50);
  run.drop('later accepts', (_from, _to, { type, slot }) => type === 'accept' && Number(slot) > 2);
  ask(200, 2, { type: 'reconfigure', replicas: [3, 4] });
  ask(201, 2, { type: 'reconfigure', replicas: [4] });
  run.runFor(300);
  for (const id of [1, 2]) run.crash(id);
  run.dropNothing();
  // Node 0 hands slots 1 to 4 over to the real replicas of slot 5.
  run.drop(
    'slot 5 of nodes 1 and 2',
    (from, _to, { type, slot }) =>
      [1, 2].includes(from) && (type === 'entries' || (type === 'decided' && Number(slot) > 4)),
  );
  for (const id of [1, 2]) run.restart(id);
  for (const clientId of [202, 203, 204]) ask(clientId, 2, deposit(1));
  run.runFor(3000);
});
