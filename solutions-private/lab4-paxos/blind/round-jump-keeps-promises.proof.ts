import { scenario, simulate } from '../../../labs/lab4-paxos/testing.ts';

scenario('an old promise does not count after a jump', () => {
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

  // Round 3 gets one promise, from node 1, without a value.
  run.propose(0, 'a');
  phase1(0, [1]);
  // "b" is chosen in round 8, the second round of node 2.
  run.propose(2, 'b');
  run.fireTimer(2, 'retry');
  phase1(2, [1, 2]);
  pass('accept', 2, [1, 2]);
  // A reject makes node 0 skip round 6. Its own promise for round 9 is not a quorum.
  pass('prepare', 0, [2]);
  pass('reject', 2, [0]);
  run.fireTimer(0, 'retry');
  phase1(0, [0]);
  pass('accept', 0, [0, 1]);
});
