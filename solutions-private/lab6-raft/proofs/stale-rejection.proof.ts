import { deposit, expect, scenario, simulate } from '../../../labs/lab6-raft/testing.ts';

const request = (clientSeq: number, transaction = deposit(1), clientId = 200) =>
  ({ type: 'request', clientId, clientSeq, account: 'a', transaction }) as const;

scenario('the rejection of an earlier term makes the leader resend no entries (6.23)', () => {
  const run = simulate(2);
  const leader = run.leader();
  const follower = 1 - leader;
  for (let seq = 1; seq <= 50; seq++) run.request(200, leader, request(seq));
  run.runFor(500);
  let deliverLate = (): void => {};
  run.route('a heartbeat is duplicated', (from, to, message) => {
    if (message.type === 'append-entries') deliverLate = () => run.redeliver(from, to, message);
    return undefined;
  });
  run.runFor(150);
  let entryCount = 0;
  run.route(
    'the same node wins again, and confirmations are slower than rejections',
    (from, _to, message) => {
      if (from === follower && ['request-vote', 'pre-vote'].includes(message.type)) return [];
      if (Array.isArray(message.entries)) entryCount += message.entries.length;
      return [message.success === true ? 20 : 1];
    },
  );
  run.crash(leader);
  run.restart(leader);
  run.expectEventually('election', () => run.emitted(leader, 'leader').length > 1 || 'no leader', {
    within: 20_000,
    every: 1,
  });
  deliverLate();
  run.runFor(500);
  expect(entryCount, 'the number of entries sent').toBeLessThanOrEqual(2);
});
