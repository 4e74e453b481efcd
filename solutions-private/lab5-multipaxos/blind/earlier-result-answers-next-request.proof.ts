import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('a client is one request ahead of the new leader', () => {
  const run = simulate(3);
  run.runFor(50);
  // Node 2 answers the first deposit, but the others don't hear of the decision or of the second deposit.
  run.drop(
    'decisions, accepts for slot 2, and promises to node 1',
    (_from, to, { type, slot }) =>
      type === 'decided' || (type === 'accept' && slot === 2) || (type === 'promise' && to === 1),
  );
  run.client('a', deposit(5), deposit(7));
  run.runFor(300);
  run.crash(2);
  // The second deposit waits at node 1 before that node has finished slot 1.
  run.runFor(1000);
  run.dropNothing();
  run.expectProgress();
});
