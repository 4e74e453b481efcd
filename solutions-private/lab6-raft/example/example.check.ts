import { fc, labTest, property } from 'harness/author';
import type { Lab6 } from '../../../labs/lab6-raft/checks/interface.ts';
import { Raft } from '../../../labs/lab6-raft/checks/runs.ts';
import {
  electSoon,
  expectAnswer,
  expectCaughtUp,
} from '../../../labs/lab6-raft/checks/support/expectations.ts';

labTest<Lab6>(
  'example',
  property([fc.constant(null)], () => {
    const raft = new Raft({ delay: 2 });
    const { run } = raft;
    electSoon(raft, 'At the start');
    run.runFor(5);
    run.isolate(0);
    raft.submit(0);
    run.runFor(5);
    expectAnswer(raft, 'Without node 0', raft.submit(electSoon(raft, 'Without node 0', [1, 2])));
    run.heal();
    raft.hurry(1);
    expectCaughtUp(raft, 'When node 0 is back');
  }),
);
