import { checksOf, expect, fc, property } from 'harness/author';
import type { Student } from '../lab/checks/interface.ts';
import { RETRY_MS, startNodes } from '../lab/checks/runs.ts';

const check = checksOf<Student>('broadcast');

check(
  'lone-witness',
  {
    title: 'The only node with a text spreads it after a partition',
    points: 20,
    requires: ['@N@.5'],
    stage: 'crashes',
    hint: 'A relayed text needs retries too.',
  },
  property(
    [fc.shuffledSubarray([0, 1, 2, 3], { minLength: 4 })],
    (_student, [sender = 0, witness = 0, ...others]) => {
      const run = startNodes(4);
      run.partition([sender, witness], others);
      run.broadcast(sender, 'rumor');
      run.runFor(1.5 * RETRY_MS);
      run.crash(sender);
      run.heal();
      run.expectProgress();
      expect(run.last(witness, 'deliver')?.text, `the text that node ${witness} delivered`).toBe('rumor');
    },
    { runs: 10 },
  ),
);
