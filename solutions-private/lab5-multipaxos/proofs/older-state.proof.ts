import { balance, deposit, reconfigure, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('a new replica takes an older state if the sender of a newer one has crashed', () => {
  const run = simulate(4, [0, 1, 2]);
  let clientSeq = 0;
  const ask = (account: string, transaction: typeof balance): void => {
    run.request(200, 2, { type: 'request', clientId: 200, clientSeq: ++clientSeq, account, transaction });
    run.runFor(25);
  };
  run.runFor(50);
  for (let i = 0; i < 250; i++) ask(String(i).padEnd(100, 'a'), deposit(1));
  run.runFor(1000);
  run.drop(
    'the news for node 1 that it can forget, and all of the state but its part 0',
    (from, to, { type, common, part }) =>
      to === 3
        ? type === 'base' && (from !== 1 || part !== 0)
        : to === 1 && from !== 3 && Number(common) > 250,
  );
  run.cut(3, 1);
  ask('a', deposit(1));
  run.runFor(500);
  // Node 1 forgets only after the change, so it stores a newer state than the others.
  ask('', reconfigure(3));
  run.runFor(200);
  run.heal();
  run.runFor(1000);
  run.crash(1);
  run.dropNothing();
  run.client('a', balance);
  run.expectProgress();
});
