import { balance, deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('a replaced leader gets a balance request just after late votes', () => {
  const run = simulate(3);
  const ask = (clientId: number, to: number, amount: number): void => {
    const transaction = deposit(amount);
    run.request(clientId, to, { type: 'request', clientId, clientSeq: 1, account: 'a', transaction });
  };
  run.runFor(50);
  // The votes for the first deposit reach node 2 late. Afterward, it is cut off.
  run.route('votes to node 2 arrive late', (_from, to, { type }) =>
    type === 'learn' && to === 2 ? [80] : [1],
  );
  ask(200, 2, 5);
  run.runFor(5);
  run.isolate(2);
  // Early timeouts make node 1 the leader, and it answers a second deposit.
  run.fireTimer(1, 'timeout');
  run.runFor(5);
  run.fireTimer(1, 'timeout');
  ask(201, 1, 7);
  run.runFor(80);
  // Node 2 has just decided slot 1, but its balance is out of date.
  run.request(202, 2, { type: 'request', clientId: 202, clientSeq: 1, account: 'a', transaction: balance });
  run.runFor(10);
  run.dropNothing();
  run.heal();
  run.expectProgress();
});
