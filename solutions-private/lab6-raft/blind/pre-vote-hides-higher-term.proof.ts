// https://github.com/databendlabs/openraft/pull/1800
import { balance, deposit, scenario, simulate } from '../../../labs/lab6-raft/testing.ts';

const request = (clientId: number) =>
  ({ type: 'request', clientId, clientSeq: 1, account: 'a', transaction: deposit(1) }) as const;

scenario('one survivor has the higher term, and the other the longer log', () => {
  const run = simulate(3);
  const timeOut = (id: number): void => {
    run.advanceClock(id, 600);
    run.fireTimer(id, 'tick');
  };
  timeOut(0);
  run.runFor(80);
  // Node 2 wins a pre-vote and enters term 2, but no other node learns of it.
  run.partition([0], [1, 2]);
  run.drop('every request-vote', (_from, _to, { type }) => type === 'request-vote');
  run.advanceClock(1, 300);
  timeOut(2);
  run.runFor(50);
  run.heal();
  run.isolate(2);
  run.request(200, 0, request(200));
  run.runFor(80);
  run.crash(0);
  run.dropNothing();
  run.heal();
  run.client('a', balance);
  run.expectProgress();
});
