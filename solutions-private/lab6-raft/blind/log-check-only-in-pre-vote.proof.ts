import { balance, deposit, scenario, simulate } from '../../../labs/lab6-raft/testing.ts';

const request = (clientId: number, transaction = deposit(1)) =>
  ({ type: 'request', clientId, clientSeq: 1, account: 'a', transaction }) as const;

scenario('an entry commits between a pre-vote and the vote', () => {
  const run = simulate(3);
  const leader = run.leader();
  const [candidate, voter] = [(leader + 1) % 3, (leader + 2) % 3];
  run.runFor(50);
  run.isolate(leader);
  run.runFor(20);
  // After a restart, the voter knows no leader and grants the pre-vote. The request for its vote is slow.
  run.crash(voter);
  run.restart(voter);
  run.route('requests for votes arrive late', (_from, _to, message) =>
    message.type === 'request-vote' ? [120] : undefined,
  );
  run.advanceClock(candidate, 600);
  run.runFor(40);
  // Meanwhile, the leader commits a deposit with the voter.
  run.heal();
  run.cut(leader, candidate);
  run.cut(candidate, leader);
  run.request(200, leader, request(200));
  run.runFor(40);
  // The voter again knows no leader when the request arrives. Only its log speaks against the candidate.
  run.crash(leader);
  run.runFor(15);
  run.crash(voter);
  run.restart(voter);
  run.runFor(100);
  run.dropNothing();
  run.client('a', balance);
  run.expectProgress();
});
