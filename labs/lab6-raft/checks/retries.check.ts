import { checksOf } from 'harness/author';
import { loseOnce } from '../../bank-common/lose-once.ts';
import type { Lab6 } from './interface.ts';
import { Raft } from './runs.ts';
import { electSoon, expectAgreement } from './support/expectations.ts';

checksOf<Lab6>('raft')(
  'rp-lost-once',
  {
    title: 'One lost message doesn’t stop the bank',
    points: 1,
    stage: 'replication',
    isBasic: true,
    requires: ['6.2', '6.14'],
    hint: 'A candidate times out again, and a leader repeats what a follower has not confirmed.',
  },
  () => {
    for (const type of ['request-vote', 'vote', 'append-entries', 'append-reply']) {
      const raft = new Raft({ delay: 1 });
      const { run } = raft;
      // Without node 0, each majority needs the messages between the other two.
      run.crash(0);
      const leader = type.startsWith('append') ? electSoon(raft, 'With a minority down') : undefined;
      run.runFor(5);
      loseOnce(run, [1, 2], type);
      // So the lost message carries an entry, and is not a heartbeat.
      if (leader !== undefined) raft.submit(leader);
      expectAgreement(raft, `After one ${type} was lost`);
    }
  },
);
