import { checksOf, series } from 'harness/author';
import type { Lab7 } from './interface.ts';
import { PAUSE } from './runs.ts';
import { OUTAGES, sweepOutages } from './support/outages.ts';
import {
  ALL_PLOTS,
  atBothCoordinators,
  CONFLICT,
  onOneServer,
  PAYMENT,
  READ,
  REFUSALS,
  TRANSFERS,
  TWO_PAYMENTS,
  WITHOUT_AMY_AND_BEN,
} from './support/plots.ts';
import { attacked, drawn, randomRuns } from './support/random-runs.ts';
import { sweepRareWrites } from './support/rare-writes.ts';
import { read, transfer } from './support/requests.ts';
import { Story } from './support/story.ts';
import { ALL_LINKS, ONE_LINK, sweepLosses, sweepRestarts } from './support/sweeps.ts';

const check = checksOf<Lab7>('bank');
const stage = 'crashes';

check(
  'cr-restart',
  {
    title: 'A finished transfer survives a restart of all servers',
    points: 3,
    requires: ['7.12', '7.14'],
    stage,
    isBasic: true,
  },
  () => {
    const story = new Story(PAYMENT);
    story.begin();
    story.restart();
    story.expectProgress();
  },
);

check(
  'cr-power-cut',
  { title: 'The power can fail at any point of any request', points: 2, requires: ['7.12', '7.13'], stage },
  series(
    sweepLosses(ALL_LINKS, [...ALL_PLOTS, CONFLICT], (story) => {
      story.restart();
      story.tempt();
      story.restart();
      story.finishWithRestart();
    }),
  ),
);

check(
  'cr-blocked',
  {
    title: 'Restarted servers serve other accounts while a coordinator stays down',
    points: 2,
    requires: ['7.12'],
    stage,
  },
  series(
    sweepLosses(ALL_LINKS, WITHOUT_AMY_AND_BEN, (story) => {
      story.restart();
      story.run.crash(2);
      story.run.dropNothing();
      story.serve(transfer('amy', 'ben', 5), read('amy', 'ben'));
    }),
  ),
);

check(
  'cr-transfer',
  { title: 'A server can crash at any point of a transfer', points: 2, requires: ['7.12', '7.13'], stage },
  series(sweepRestarts([...atBothCoordinators(TRANSFERS), onOneServer(PAYMENT), TWO_PAYMENTS, CONFLICT])),
);

check(
  'cr-read',
  { title: 'A server can crash at any point of a read', points: 1, requires: ['7.12'], stage },
  series(sweepRestarts([...atBothCoordinators([READ]), onOneServer(READ)])),
);

check(
  'cr-refusal',
  {
    title: 'A server can crash at any point of a refused transfer',
    points: 1,
    requires: ['7.12', '7.13'],
    stage,
  },
  series(sweepRestarts(atBothCoordinators(REFUSALS))),
);

/** A coordinator that still waits for a vote stays up. Its restart would abort the transaction, and leave nothing at stake. */
function restartInDoubt(story: Story): void {
  const isDecided = story.isAnswered && !story.plot.isRepeated;
  story.restart(isDecided ? story.run.ids : story.owners);
}

check(
  'cr-failed-link',
  { title: 'Servers can restart while a link is down', points: 1, requires: ['7.12', '7.13'], stage },
  series(
    sweepLosses(ONE_LINK, ALL_PLOTS, (story) => {
      restartInDoubt(story);
      story.tempt();
      story.finishWithRestart();
    }),
  ),
);

check(
  'cr-outage',
  {
    title: 'Restarted servers keep their promises during a long outage',
    points: 1,
    requires: ['7.12', '7.13'],
    stage,
  },
  series(
    sweepOutages(OUTAGES, {
      atStart: restartInDoubt,
      finish(story) {
        restartInDoubt(story);
        story.tempt();
        story.finishWithRestart();
      },
    }),
  ),
);

check(
  'cr-next-transaction',
  { title: 'A restarted coordinator keeps its transactions apart', points: 2, requires: ['7.14'], stage },
  series(
    Array.from({ length: 12 }, (_, earlierCount) => () => {
      const story = new Story({ ...PAYMENT, earlierCount });
      // In two lives in a row, the coordinator's last transaction gets no vote.
      for (const amount of [30, 5]) {
        story.run.drop('messages to node 2', (_from, to) => to === 2);
        story.ask(2, transfer('ann', 'bob', amount));
        story.restart([2]);
        story.run.dropNothing();
        story.run.runFor(PAUSE);
      }
      story.finishWithRestart();
    }),
  ),
);

check(
  'cr-long-history',
  { title: 'A long history survives a crash', points: 1, requires: ['7.12'], stage },
  sweepRareWrites,
);

check(
  'cr-random',
  { title: 'The bank works while servers crash', points: 3, requires: ['7.12', '7.13', '7.14'], stage },
  randomRuns(drawn('loss', 'duplication', 'delay', 'partition', 'restart'), 80),
);

check(
  'cr-adversary',
  {
    title: 'The bank works while an adversary restarts servers',
    points: 3,
    requires: ['7.12', '7.13', '7.14'],
    stage,
  },
  randomRuns(attacked('restart'), 150),
);
