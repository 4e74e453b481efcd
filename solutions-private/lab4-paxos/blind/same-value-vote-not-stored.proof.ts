import { scenario, simulate } from '../../../labs/lab4-paxos/testing.ts';

scenario('the round of a repeated value survives a crash', () => {
  const run = simulate(3);
  // Each node hears only its own heartbeats, so it trusts itself. All other messages wait for `pass`.
  const latest = new Map<string, Parameters<typeof run.redeliver>[2]>();
  run.drop('all but own heartbeats', (from, to, message) => {
    latest.set(`${message.type} ${from} ${to}`, message);
    return from !== to || !message.type.startsWith('heartbeat');
  });
  const pass = (type: string, from: number, receivers: number[]): void => {
    for (const to of receivers) {
      const message = latest.get(`${type} ${from} ${to}`);
      if (message !== undefined) run.redeliver(from, to, message);
    }
  };
  const phase1 = (proposer: number, acceptors: number[]): void => {
    pass('prepare', proposer, acceptors);
    for (const id of acceptors) pass('promise', id, [proposer]);
  };
  run.runFor(250);

  // Node 0 accepts "a" in round 0, and node 1 accepts "b" in round 1.
  run.propose(0, 'a');
  phase1(0, [0, 1]);
  pass('accept', 0, [0]);
  run.propose(1, 'b');
  phase1(1, [1, 2]);
  pass('accept', 1, [1]);
  // "a" is chosen in round 3. Node 0 accepts it for the second time.
  run.fireTimer(0, 'next-round');
  phase1(0, [0, 2]);
  pass('accept', 0, [0, 2]);
  // After a restart, node 0 must report round 3, or "b" looks newer.
  run.crash(0);
  run.restart(0);
  run.fireTimer(1, 'next-round');
  phase1(1, [0, 1]);
  pass('accept', 1, [0, 1]);
});
