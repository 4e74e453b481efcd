import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

const PROGRESS = { id: 'progress', title: 'Progress', kind: 'progress' } as const;

scenario('the peer from which a follower fetches its slots crashes', () => {
  const run = simulate(3);
  run.crash(0);
  run.client('a', deposit(1));
  run.expectProgress();
  run.runFor(200);
  // Node 0 asks node 1 first, which crashes before an answer gets through.
  run.drop(
    'batches, and positions of node 2',
    (from, _to, { type }) => type === 'entries' || (type === 'positions' && from === 2),
  );
  run.runFor(50);
  run.restart(0);
  run.runFor(300);
  run.crash(1);
  run.runFor(50);
  run.dropNothing();
  run.expectEventually(PROGRESS, () => run.last(0, 'apply') !== undefined || 'node 0 lags', {
    within: 20_000,
  });
});
