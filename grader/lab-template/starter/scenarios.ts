// Your own tests, which aren't graded. Run them with:  npm run lab@N@ -- --test
import { scenario, simulate } from '../lab/testing.ts';

scenario('both sides of a partition catch up', () => {
  const run = simulate(3);
  run.partition([0, 1], [2]);
  run.broadcast(0, 'left');
  run.broadcast(2, 'right');
  run.runFor(300);
  run.heal();
  run.expectProgress();
});
