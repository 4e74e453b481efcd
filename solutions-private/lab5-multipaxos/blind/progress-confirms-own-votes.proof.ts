import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('an old leader catches up and reports its progress to its last follower', () => {
  const run = simulate(5);
  const ask = (clientId: number, to: number, amount: number): void => {
    const transaction = deposit(amount);
    run.request(clientId, to, { type: 'request', clientId, clientSeq: 1, account: 'a', transaction });
  };
  run.runFor(50);
  // Nodes 3 and 4 vote for 5 in slot 1 and stay in that round. The majority decides 7.
  run.partition([0, 1, 2], [3, 4]);
  run.drop(
    'prepares of node 4, and logs to node 3',
    (from, to, { type }) => (type === 'prepare' && from === 4) || (type === 'log' && to === 3),
  );
  ask(200, 4, 5);
  run.runFor(250);
  ask(201, 2, 7);
  run.runFor(50);
  // Node 4 gets slot 1 from the log of the majority. Node 3 still hears only from node 4.
  run.heal();
  run.partition([0, 1, 2], [3]);
  run.runFor(500);
});
