// https://github.com/canonical/raft/commit/98d8f51231ce214ee5df2f68b406abb7f7dd254b
import { balance, scenario, simulate } from '../../../labs/lab6-raft/testing.ts';

scenario('a vote request arrives after the voter has timed out', () => {
  const run = simulate(3);
  const timeOut = (id: number): void => {
    run.advanceClock(id, 600);
    run.fireTimer(id, 'tick');
  };
  run.partition([0], [2]);
  run.route('entries are lost, and the vote request of node 2 is late', (from, _to, { type }) => {
    if (type === 'append-entries') return [];
    if (from === 1 && type === 'pre-vote') return [];
    return from === 2 && type === 'request-vote' ? [150] : [5];
  });
  // Both become candidates of term 1, and node 1 elects node 0.
  timeOut(0);
  timeOut(2);
  run.runFor(80);
  timeOut(1);
  run.runFor(150);
  run.dropNothing();
  run.heal();
  run.client('a', balance);
  run.expectProgress();
});
