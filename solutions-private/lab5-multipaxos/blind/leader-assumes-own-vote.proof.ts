import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('a leader proposes after its own acceptor has promised a higher round', () => {
  const run = simulate(3);
  const ask = (clientId: number, to: number, amount: number): void => {
    const transaction = deposit(amount);
    run.request(clientId, to, { type: 'request', clientId, clientSeq: 1, account: 'a', transaction });
  };
  run.runFor(50);
  // Node 1 suspects node 2 and gets its promise. Node 0 misses that, and node 2 still leads.
  run.partition([0], [1]);
  run.drop(
    'heartbeats from node 2 to node 1',
    (from, to, { type }) => type === 'heartbeat-reply' && from === 2 && to === 1,
  );
  run.runFor(270);
  // Both propose for slot 1. Only node 0 votes for 5, and nodes 1 and 2 vote for 7.
  ask(200, 2, 5);
  ask(201, 1, 7);
  run.runFor(500);
});
