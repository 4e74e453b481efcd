import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

const deposits = (length: number) => Array.from({ length }, () => deposit(1));

scenario('the peer from which a leader fetches hundreds of slots crashes', () => {
  const run = simulate(3);
  run.crash(2);
  run.client('a'.repeat(100), ...deposits(300));
  run.expectProgress();
  run.runFor(200);
  // Node 2 asks node 1 first, which crashes before an answer gets through.
  run.drop(
    'batches, and positions of node 0',
    (from, _to, { type }) => type === 'entries' || (type === 'positions' && from === 0),
  );
  run.runFor(50);
  run.restart(2);
  run.runFor(300);
  run.crash(1);
  run.runFor(50);
  run.dropNothing();
  run.client('b', deposit(1));
  run.expectProgress();
});
