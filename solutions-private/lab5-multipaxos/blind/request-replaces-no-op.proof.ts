import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('a decided no-op is reported to a leader with waiting clients', () => {
  const run = simulate(3);
  run.runFor(50);
  run.drop(
    'requests in slot 1, and decisions',
    (_from, _to, message) =>
      message.type === 'decided' ||
      (message.type === 'accept' && message.slot === 1 && !(message.val as { noop: boolean }).noop),
  );
  run.client('a', deposit(1));
  run.client('a', deposit(2));
  run.runFor(60);
  // The restarted leader has no clients, and fills slot 1 with a no-op.
  run.crash(2);
  run.restart(2);
  run.runFor(60);
  run.crash(2);
  run.dropNothing();
  run.drop('promises', (_from, _to, message) => message.type === 'promise');
  run.runFor(2500);
  run.dropNothing();
  run.expectProgress();
});
