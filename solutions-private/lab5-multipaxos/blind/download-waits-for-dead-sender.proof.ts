import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('the sender of a large state crashes after the first part', () => {
  const run = simulate(4, [0, 1, 2]);
  const transfers = Array.from({ length: 490 }, (_, i) => ({
    type: 'transfer' as const,
    amount: 1,
    to: String(i).padStart(100, 'x'),
  }));
  run.client('a', deposit(1000), ...transfers);
  run.expectProgress();
  run.runFor(1000);
  run.drop(
    'all parts but the first of node 0',
    (from, _to, { type, index }) => type === 'state-part' && (from !== 0 || index !== 0),
  );
  run.client('', { type: 'reconfigure', replicas: [2, 3] });
  run.runFor(1000);
  run.crash(0);
  run.dropNothing();
  run.runFor(2000);
  run.client('a', deposit(1));
  run.expectProgress();
});
