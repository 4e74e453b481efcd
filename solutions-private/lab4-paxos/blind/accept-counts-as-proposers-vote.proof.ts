import { scenario, simulate } from '../../../labs/lab4-paxos/testing.ts';

scenario('a proposer may refuse its own accept', () => {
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

  // Node 0 proposes "a" in round 3, but promises round 5 before its own accept arrives.
  run.propose(0, 'a');
  phase1(0, [0, 1]);
  run.propose(2, 'b');
  phase1(2, [0, 2]);
  pass('accept', 0, [0, 1]);
  // Node 1 has the only vote for "a", and must not decide.
  pass('learn', 1, [1]);
  pass('accept', 2, [0, 2]);
});
