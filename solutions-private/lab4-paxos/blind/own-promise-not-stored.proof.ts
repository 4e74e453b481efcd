import { scenario, simulate } from '../../../labs/lab4-paxos/testing.ts';

scenario('a proposer keeps its own promise after a crash', () => {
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

  // Round 3 proposes "a". Round 4 proposes "b", and relies on the promise of its own proposer.
  run.propose(0, 'a');
  phase1(0, [0, 2]);
  run.propose(1, 'b');
  phase1(1, [1, 2]);
  // Node 1 crashes before its own accept arrives. It must still refuse round 3.
  run.crash(1);
  run.restart(1);
  pass('accept', 0, [0, 1]);
  pass('accept', 1, [1, 2]);
});
