// https://github.com/dotnet/orleans/pull/10743
import { scenario, simulate, transfer } from '../../../labs/lab7-transactions/testing.ts';

scenario('a prepare arrives after its transaction has aborted', () => {
  const run = simulate(3);
  run.slow(2, 0, 80);
  run.slow(2, 1, 80);
  run.ask(2, transfer('cat', 'ann', 10));
  run.runFor(20);
  // Cat is locked, so this one aborts while its prepare for Bob is on the slow link.
  run.ask(2, transfer('cat', 'bob', 30));
  run.heal();
  run.runFor(200);
  run.expectProgress();
});
