// https://github.com/JPaxos/JPaxos/commit/cbb6083e5992377c7ee32fbbf6a71bf90e0baf6a
import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('a client continues while the state for a new replica is lost', () => {
  const run = simulate(4, [1, 2, 3]);
  const ask = (clientSeq: number): void => {
    run.request(200, 3, { type: 'request', clientId: 200, clientSeq, account: 'a', transaction: deposit(5) });
  };
  ask(1);
  run.runFor(1000);
  run.drop('states', (_from, _to, { type }) => type === 'state-part');
  run.client('', { type: 'reconfigure', replicas: [0, 1, 2, 3] });
  run.runFor(1500);
  ask(2);
  run.runFor(100);
  run.dropNothing();
  run.runFor(2000);
  ask(3);
  run.runFor(1000);
});
