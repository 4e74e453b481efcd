// https://github.com/FFFFFaraway/6.824/commit/2059f058de1e5b0efd221602ab7eee5f76093f6c
import { move, scenario, simulate, transfer } from '../../../labs/lab7-transactions/testing.ts';

scenario('an install is repeated after the new owner has restarted', () => {
  const run = simulate(3);
  run.drop('every installed', (_from, _to, { type }) => type === 'installed');
  run.ask(0, move(0, 1, 1));
  run.runFor(50);
  run.ask(2, transfer('ann', 'cat', 30));
  run.runFor(200);
  run.crash(1);
  run.restart(1);
  run.runFor(200);
  run.dropNothing();
  run.expectProgress();
});
