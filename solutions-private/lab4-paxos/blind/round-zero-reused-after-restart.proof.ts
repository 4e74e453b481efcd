import { scenario, simulate } from '../../../labs/lab4-paxos/testing.ts';

scenario('round 0 has one value, even after a restart', () => {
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

  // "a" is chosen in round 0. Node 0 crashes before its own acceptor hears of that round.
  run.propose(0, 'a');
  phase1(0, [1, 2]);
  pass('accept', 0, [1, 2]);
  run.crash(0);
  run.restart(0);
  // It trusts itself again, and gets another client value.
  run.runFor(250);
  run.propose(0, 'b');
  phase1(0, [1, 2]);
  pass('accept', 0, [1, 2]);
});
