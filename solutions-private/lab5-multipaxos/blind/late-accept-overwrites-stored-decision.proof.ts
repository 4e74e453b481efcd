// https://github.com/yitianhao/UWCSE452_DistributedSystemsLab/commit/cc284f3e89946eae81dbd18b28aec46a2aed50b8
import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('an old accept reaches a replica that has executed its slot, and the replica restarts', () => {
  const run = simulate(3);
  const ask = (clientId: number, to: number, amount: number): void => {
    const transaction = deposit(amount);
    run.request(clientId, to, { type: 'request', clientId, clientSeq: 1, account: 'a', transaction });
  };
  run.runFor(50);
  run.route('only node 0 gets the accept, and late', (_from, to, { type }) => {
    if (type !== 'accept') return undefined;
    return to === 0 ? [600] : [];
  });
  ask(200, 2, 5);
  run.runFor(10);
  run.crash(2);
  // Node 0 misses the next round, and catches up. No replica can forget the slot.
  run.drop(
    'the new round at node 0, and the progress of node 1',
    (from, to, { type }) =>
      (to === 0 && (type === 'prepare' || type === 'accept')) || (from === 1 && type === 'progress'),
  );
  run.restart(2);
  ask(201, 2, 7);
  run.runFor(800);
  run.crash(0);
  run.restart(0);
  run.dropNothing();
  run.client('a', deposit(1));
  run.expectProgress();
  run.runFor(500);
});
