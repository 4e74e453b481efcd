// Your own tests, which cost no points. Run them with:  npm run lab5 -- --test
// docs/for-students/own-tests.md lists what a scenario can do.
import {
  balance,
  deposit,
  expect,
  scenario,
  simulate,
  withAdversary,
} from '../../labs/lab5-multipaxos/testing.ts';

scenario('a deposit survives a crash of the leader', () => {
  const run = simulate(3);
  run.client('a', deposit(5));
  run.expectProgress();
  run.crash(2);
  const reader = run.client('a', balance);
  run.expectProgress();
  expect(reader.results()[0]?.balance, 'the balance').toBe(5);
});

scenario(
  'two clients share an account under random faults',
  withAdversary({ runs: 10 }, (schedule) => {
    const run = simulate(schedule);
    run.client('a', deposit(1), deposit(2), balance);
    run.client('a', deposit(4), balance, deposit(8));
    run.play();
    run.expectProgress();
  }),
);
