import { checksOf } from 'harness/author';
import type { Lab7 } from '../../../labs/lab7-transactions/checks/interface.ts';
import { Bank } from '../../../labs/lab7-transactions/checks/runs.ts';
import {
  drawn,
  randomRuns,
  randomRunsWithMoves,
} from '../../../labs/lab7-transactions/checks/support/random-runs.ts';
import { read, transfer } from '../../../labs/lab7-transactions/checks/support/requests.ts';

checksOf<Lab7>('bank')(
  'tx-circle',
  {
    title: 'Clients pay each other in a circle while another one reads',
    points: 6,
    requires: ['7.2', '7.4', '7.5', '7.6'],
    stage: 'transactions',
    hint: 'Does each transaction release all of its locks, and only its own, in whatever order its votes arrive?',
  },
  () => {
    const accounts = ['ann', 'bob', 'cat', 'amy', 'ben', 'cid'];
    const payments = accounts.map((from, i) =>
      transfer(from, accounts[(i + 1) % accounts.length] ?? '', 60 + i),
    );
    for (const serverCount of [1, 2, 3, 4]) {
      const bank = new Bank(serverCount);
      bank.clients(payments, payments.toReversed(), payments.slice(2), [
        read(...accounts),
        read(...accounts),
      ]);
      bank.expectProgress();
    }
  },
);

checksOf<Lab7>('bank')(
  'net-uneven-links',
  {
    title: 'The bank works on links that are slow or carry only one way',
    points: 6,
    requires: ['7.7', '7.8', '7.9'],
    stage: 'network',
    hint: 'A vote or a decision can take very long, and its copy even longer.',
  },
  randomRuns(drawn('one-way', 'slow', 'bridge', 'duplication', 'drift', 'pause'), 60),
);

checksOf<Lab7>('bank')(
  'cr-slow-links',
  {
    title: 'Servers restart while their old messages are still on the way',
    points: 6,
    requires: ['7.12', '7.13', '7.14'],
    stage: 'crashes',
    hint: 'What does a restarted server do with a message that was meant for it before the crash?',
  },
  randomRuns(drawn('restart', 'slow', 'one-way', 'delay', 'duplication'), 60),
);

checksOf<Lab7>('moves')(
  'mv-wandering',
  {
    title: 'Shards move often between slow servers',
    points: 4,
    requires: ['7.15', '7.16', '7.17', '7.18', '7.19'],
    stage: 'moves',
    hint: 'A shard can return to a server while messages of its earlier moves are on their way.',
  },
  randomRunsWithMoves(drawn('pause', 'slow', 'one-way', 'loss', 'duplication', 'restart'), 60),
);
