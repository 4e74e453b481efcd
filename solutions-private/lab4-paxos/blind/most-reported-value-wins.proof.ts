import { scenario, simulate } from '../../../labs/lab4-paxos/testing.ts';

scenario('one new vote outweighs two old ones', () => {
  const run = simulate(5);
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

  // Two of five nodes accept "a" in round 5. The other three choose "b" in round 9.
  run.propose(0, 'a');
  phase1(0, [0, 1, 2]);
  pass('accept', 0, [0, 1]);
  run.propose(4, 'b');
  phase1(4, [2, 3, 4]);
  pass('accept', 4, [2, 3, 4]);
  // The quorum of round 10 reports "a" twice and "b" once.
  run.fireTimer(0, 'retry');
  phase1(0, [0, 1, 2]);
  pass('accept', 0, [0, 1, 2]);
});
