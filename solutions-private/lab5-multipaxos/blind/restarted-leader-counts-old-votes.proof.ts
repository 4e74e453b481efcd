import { balance, deposit, reconfigure, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('a restarted leader ignores late learns of an earlier, larger configuration', () => {
  const run = simulate(5);
  const ask = (clientId: number, to: number, transaction: typeof balance): void =>
    run.request(clientId, to, { type: 'request', clientId, clientSeq: 1, account: 'a', transaction });
  run.runFor(30);
  ask(200, 4, deposit(1));
  run.runFor(40);

  // Only nodes 3 and 4 vote for a deposit in slot 2. The others fill that slot with a change to these two.
  run.partition([0, 1, 2], [3, 4]);
  const late: Parameters<typeof run.redeliver>[] = [];
  run.drop('the learns for node 4', (from, to, message) => {
    const isLate = to === 4 && message.type === 'learn';
    if (isLate) late.push([from, to, message]);
    return isLate;
  });
  ask(201, 4, deposit(5));
  run.runFor(1000);
  ask(202, 2, reconfigure(3, 4));
  run.runFor(300);

  // Node 4 catches up, and stores a state without the first configuration.
  run.drop('every message to node 3', (_from, to) => to === 3);
  run.heal();
  run.runFor(1000);
  run.crash(4);
  run.restart(4);
  run.route('messages take 1 ms', () => [1]);
  for (const learn of late) run.redeliver(...learn);
  run.client('a', balance);
  run.expectProgress();
});
