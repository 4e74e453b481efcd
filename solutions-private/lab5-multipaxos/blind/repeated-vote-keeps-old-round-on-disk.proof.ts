import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('a value that is chosen in its second round survives a restart', () => {
  const run = simulate(3);
  const ask = (clientId: number, to: number, amount: number): void => {
    const transaction = deposit(amount);
    run.request(clientId, to, { type: 'request', clientId, clientSeq: 1, account: 'a', transaction });
  };
  run.runFor(50);
  // In slot 1, only node 2 votes for 5. In a higher round, only node 1 votes for 7.
  run.isolate(2);
  run.drop('accepts to node 0', (_from, to, { type }) => type === 'accept' && to === 0);
  ask(200, 2, 5);
  run.runFor(250);
  ask(201, 1, 7);
  run.runFor(30);
  run.crash(1);
  // Node 0 leads and decides 5 with a second vote of node 2, which doesn't hear of the decision.
  run.heal();
  run.drop(
    'decisions, and prepares and heartbeats of node 2',
    (from, _to, { type }) =>
      type === 'decided' || (from === 2 && (type === 'prepare' || type === 'heartbeat-reply')),
  );
  run.runFor(1500);
  // After a restart, the vote of node 2 must still beat that of node 1.
  run.crash(0);
  run.crash(2);
  run.dropNothing();
  run.restart(1);
  run.restart(2);
  run.runFor(1500);
});
