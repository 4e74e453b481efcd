import { scenario, simulate } from '../../../labs/lab4-paxos/testing.ts';

scenario('a new round sends no accept before its promises', () => {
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

  // The accept for "a" in round 3 is lost. Then "b" is chosen in round 5.
  run.propose(0, 'a');
  phase1(0, [0, 1]);
  run.propose(2, 'b');
  phase1(2, [1, 2]);
  pass('accept', 2, [1, 2]);
  // Node 0 starts round 6 just before it would resend the accept of round 3.
  run.fireTimer(0, 'retry');
  run.fireTimer(0, 'resend');
  pass('accept', 0, [0, 1]);
});
