import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('a leader restarts before its own acceptor has seen its round', () => {
  const run = simulate(3);
  const ask = (clientId: number, to: number, amount: number): void => {
    const transaction = deposit(amount);
    run.request(clientId, to, { type: 'request', clientId, clientSeq: 1, account: 'a', transaction });
  };
  run.runFor(50);
  // Node 2 starts a round without its own acceptor. Only node 0 votes for 5 in slot 1.
  run.route('node 2 misses its own messages, and promises arrive twice', (from, to, { type }) => {
    if (type === 'promise') return [1, 40];
    return from === 2 && (to === 2 || (type === 'accept' && to === 1)) ? [] : [1];
  });
  run.crash(2);
  run.restart(2);
  ask(200, 2, 5);
  run.runFor(20);
  // The late copies of the promises must not let it propose 7 in the same round.
  run.crash(2);
  run.drop('accepts to node 0', (_from, to, { type }) => type === 'accept' && to === 0);
  run.restart(2);
  ask(201, 2, 7);
  run.runFor(500);
});
