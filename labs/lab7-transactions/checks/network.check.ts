import { checksOf } from 'harness/author';
import { type Lab7, MS } from './interface.ts';
import { Bank } from './runs.ts';
import { attacked, drawn, randomRuns } from './support/random-runs.ts';
import { read, transfer } from './support/requests.ts';
import { annPaysBob, sweepLosses, tempt } from './support/stories.ts';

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
  () => sweepLosses('message', annPaysBob, (bank) => bank.expectProgress()),
);

check(
  'net-outage',
  {
    title: 'A transfer stays whole while a link is down for half a minute',
    points: 3,
    requires: ['7.7', '7.8'],
    stage,
  },
  () =>
    sweepLosses('link', annPaysBob, (bank) => {
      bank.run.runFor(300 * MS);
      for (const server of [0, 1]) tempt(bank, server);
      bank.run.dropNothing();
      bank.expectProgress();
    }),
);

check(
  'net-silent-coordinator',
  {
    title: 'Other accounts are served while a coordinator stays down',
    points: 2,
    requires: ['7.2', '7.8'],
    stage,
  },
  () =>
    sweepLosses('network', annPaysBob, (bank) => {
      bank.run.crash(2);
      bank.run.dropNothing();
      bank.serve(transfer('amy', 'ben', 5), read('amy', 'ben'));
      // These reads may block. If they are answered, they must be right.
      bank.run.runFor(30 * MS);
      bank.ask(0, read('ann'));
      bank.ask(1, read('bob'));
    }),
);

check(
  'net-late-messages',
  { title: 'Late copies of messages change nothing', points: 3, requires: ['7.5', '7.9'], stage },
  () => {
    for (const count of [1, 25]) {
      const bank = new Bank();
      annPaysBob(bank);
      for (let i = 0; i < count; i++) bank.ask(2, transfer('bob', 'ann', 1));
      bank.repeatMessages();
      bank.expectProgress();
    }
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
