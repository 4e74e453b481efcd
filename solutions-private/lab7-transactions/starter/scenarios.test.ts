// Your own tests, which cost no points. Run them with:  npm run lab7 -- --test
// docs/for-students/own-tests.md lists what a scenario can do.
import {
  expect,
  read,
  scenario,
  simulate,
  transfer,
  withAdversary,
} from '../../labs/lab7-transactions/testing.ts';

scenario('a read sees the transfer before it', () => {
  const run = simulate(3);
  const client = run.client(transfer('ann', 'bob', 30), read('ann', 'bob'));
  run.expectProgress();
  expect(client.results(), 'the results').toEqual(['ok', { ann: 70, bob: 130 }]);
});

scenario('stage 3: a coordinator crashes before one of its commits arrives', () => {
  const run = simulate(3);
  run.drop('commits to node 1', (_from, to, message) => to === 1 && message.type === 'commit');
  run.ask(2, transfer('ann', 'bob', 30));
  run.runFor(200);
  run.crash(2);
  run.dropNothing();
  run.restart(2);
  run.expectProgress();
});

scenario(
  'stage 3: two clients share an account under random faults',
  withAdversary({ runs: 10 }, (schedule) => {
    const run = simulate(schedule);
    run.client(transfer('ann', 'bob', 30), read('ann', 'bob'));
    run.client(transfer('bob', 'cat', 120), transfer('cat', 'ann', 5));
    run.play();
    run.expectProgress();
  }),
);
