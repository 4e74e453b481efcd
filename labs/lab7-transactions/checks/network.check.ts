import { checksOf, series } from 'harness/author';
import { type Lab7, MS } from './interface.ts';
import { Bank } from './runs.ts';
import { OPEN_TRANSFER, OUTAGES, sweepOutages } from './support/outages.ts';
import { ALL_PLOTS, CONFLICT, MAIN_PLOTS, PAYMENT, WITHOUT_AMY_AND_BEN } from './support/plots.ts';
import { attacked, drawn, randomRuns } from './support/random-runs.ts';
import { read, transfer } from './support/requests.ts';
import { Story, serveCrowd } from './support/story.ts';
import { ALL_LINKS, ONE_LINK, ONE_MESSAGE, sweepLosses } from './support/sweeps.ts';

const check = checksOf<Lab7>('bank');
const stage = 'network';

check(
  'net-one-loss',
  {
    title: 'A transfer finishes, whichever message is lost',
    points: 3,
    requires: ['7.7', '7.8'],
    stage,
    isBasic: true,
  },
  series(sweepLosses(ONE_MESSAGE, [PAYMENT], (story) => story.expectProgress())),
);

check(
  'net-failed-link',
  { title: 'A link can fail at any point of any request', points: 2, requires: ['7.7', '7.8'], stage },
  series([
    ...sweepLosses(ONE_LINK, [...ALL_PLOTS, CONFLICT], (story) => {
      story.tempt();
      story.finish();
    }),
    // Here, copies arrive while the transaction is still in doubt.
    ...sweepLosses(ONE_LINK, MAIN_PLOTS, (story, failed) => {
      const copies = story.oldMessages().filter(({ from, to }) => from !== failed?.[0] || to !== failed[1]);
      story.repeatMessages(copies);
      story.client.repeat(0);
      story.finish();
    }),
  ]),
);

check(
  'net-outage',
  {
    title: 'Servers keep their promises during a long outage',
    points: 1,
    requires: ['7.6', '7.7', '7.8'],
    stage,
  },
  series(sweepOutages([...OUTAGES, OPEN_TRANSFER], { finish: (story) => story.finish() })),
);

check(
  'net-silent-coordinator',
  {
    title: 'Other accounts are served while a coordinator stays down',
    points: 2,
    requires: ['7.2', '7.8'],
    stage,
  },
  series(
    sweepLosses(ALL_LINKS, WITHOUT_AMY_AND_BEN, (story) => {
      story.run.crash(2);
      story.run.dropNothing();
      story.serve(transfer('amy', 'ben', 5), read('amy', 'ben'));
      // These reads may block. If they are answered, they must be right.
      story.run.runFor(30 * MS);
      story.ask(0, read('ann'));
      story.ask(1, read('bob'));
    }),
  ),
);

check(
  'net-late-messages',
  { title: 'Late copies of messages change nothing', points: 2, requires: ['7.5', '7.9'], stage },
  series(
    [0, 11, 25].map((earlierCount) => () => {
      const story = new Story({ ...PAYMENT, earlierCount });
      story.begin();
      story.finish();
    }),
  ),
);

check(
  'net-many-clients',
  {
    title: 'The requests of many clients arrive again much later',
    points: 1,
    requires: ['7.9', '7.10', '7.11'],
    stage,
  },
  () => {
    const story = new Story(PAYMENT);
    // Without a separator, 100/11 and 1001/1 are the same text.
    for (let i = 0; i < 11; i++) story.client.askAndWait(2, transfer('ann', 'bob', 1));
    story.scriptedClient(1001).askAndWait(2, transfer('bob', 'ann', 11));
    serveCrowd(story);
    story.finish();
  },
);

check(
  'net-repeated-requests',
  { title: 'A repeated request keeps its first result', points: 3, requires: ['7.10', '7.11'], stage },
  () => {
    const payment = transfer('ann', 'bob', 30);
    const refused = transfer('bob', 'ann', 120);
    // Each story lists the requests of its clients, one client after the other.
    for (const story of [
      [[payment]],
      [[payment, read('ann', 'bob')]],
      [[refused], [payment]],
      [[refused, payment]],
    ]) {
      const bank = new Bank();
      for (const inputs of story) bank.serve(...inputs);
      bank.repeatRequests(1);
      bank.expectProgress();
    }
  },
);

check(
  'net-overtaken',
  { title: 'A commit can overtake the previous one of its client', points: 2, requires: ['7.10'], stage },
  () => {
    const bank = new Bank();
    // A design without such messages meets this case only in the random runs.
    bank.run.route('commits that change bob are slow', (from, to, { type, writes }) =>
      from !== to && type === 'commit' && 'bob' in Object(writes) ? [3 * MS] : undefined,
    );
    bank.serve(transfer('bob', 'cat', 30), transfer('ben', 'cid', 5));
    bank.run.runFor(3 * MS);
    bank.run.dropNothing();
    bank.repeatRequests(1);
    bank.expectProgress();
  },
);

check(
  'net-random',
  {
    title: 'The bank works on a bad network',
    points: 3,
    requires: ['7.7', '7.8', '7.9', '7.10', '7.11'],
    stage,
  },
  randomRuns(drawn('loss', 'duplication', 'delay', 'partition', 'pause'), 80),
);

check(
  'net-adversary',
  {
    title: 'The bank works while an adversary controls the network',
    points: 3,
    requires: ['7.6', '7.7', '7.8', '7.9', '7.10', '7.11'],
    stage,
  },
  randomRuns(attacked(), 150),
);
