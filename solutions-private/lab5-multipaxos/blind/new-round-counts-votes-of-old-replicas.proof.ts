import { deposit, reconfigure, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('two of five votes arrive when three replicas are left', () => {
  const run = simulate(5);
  const ask = (clientId: number, account: string, transaction: ReturnType<typeof deposit>): void =>
    run.request(clientId, 4, { type: 'request', clientId, clientSeq: 1, account, transaction });
  const isOutside = (id: number): boolean => id === 0 || id === 1;
  run.runFor(50);
  run.route('only nodes 0 and 1 vote, and their votes are late', (_from, to, { type }) => {
    if (type === 'learn') return [1500];
    return type === 'accept' && isOutside(to) ? [1] : [];
  });
  ask(200, 'a', deposit(5));
  run.runFor(10);
  // The others give slot 1 to a change. Then the leader tries in vain to reach the new replicas.
  run.drop('every message to nodes 0 and 1', (_from, to) => isOutside(to));
  run.crash(4);
  run.restart(4);
  ask(201, '', reconfigure(0, 1, 4));
  run.runFor(1485);
  run.dropNothing();
  run.runFor(40);
});
