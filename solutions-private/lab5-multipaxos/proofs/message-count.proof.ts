import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('five replicas keep the message limit if each decision crosses a poll (5.47)', () => {
  const run = simulate(5);
  const sent = () => run.sent() - run.sent('heartbeat-request') - run.sent('heartbeat-reply');
  run.route('messages take 10 ms', () => [10]);
  run.runFor(985);
  const before = sent();
  for (let clientSeq = 1; clientSeq <= 20; clientSeq++) {
    run.request(200, 4, { type: 'request', clientId: 200, clientSeq, account: 'a', transaction: deposit(1) });
    run.runFor(100);
  }
  const count = sent() - before;
  run.expectNow('5.47', () => count <= 20 * (3 + 4) * 5 || `${count} messages`);
});
