import { scenario, simulate } from '../../../labs/lab4-paxos/testing.ts';

scenario('votes from different rounds choose nothing', () => {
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

  // Each node accepts only its own round: "a" in round 0, "b" in round 1, and "a" in round 2.
  run.propose(0, 'a');
  phase1(0, [0, 1]);
  pass('accept', 0, [0]);
  run.propose(1, 'b');
  phase1(1, [1, 2]);
  pass('accept', 1, [1]);
  run.propose(2, 'c');
  phase1(2, [0, 2]);
  pass('accept', 2, [2]);
  // Both promises for round 5 report "a", but it is not chosen.
  run.fireTimer(2, 'next-round');
  phase1(2, [0, 2]);
  // Round 7 finds "b" as the newest vote, and chooses it.
  run.fireTimer(1, 'next-round');
  run.fireTimer(1, 'next-round');
  phase1(1, [0, 1]);
  pass('accept', 1, [0, 1]);
});
