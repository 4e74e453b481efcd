import { labTest } from 'harness/author';
import { RETRY_MS, startNodes } from '../lab/checks/runs.ts';

labTest('example', () => {
  const run = startNodes(3);
  run.cut(0, 2);
  run.broadcast(0, 'hello');
  run.runFor(1);
  run.crash(0);
  run.runFor(RETRY_MS / 2);
});
