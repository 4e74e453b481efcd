import { checksOf } from 'harness/author';
import type { Lab7 } from './interface.ts';
import { Bank } from './runs.ts';
import { attacked, drawn, randomRuns } from './support/random-runs.ts';
import { read, transfer } from './support/requests.ts';
import {
  annPaysBob,
  finishWithCopies,
  restartAll,
  sweepLosses,
  sweepRestarts,
  tempt,
} from './support/stories.ts';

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
    const bank = new Bank();
    bank.ask(2, transfer('ann', 'bob', 30));
    restartAll(bank);
    bank.expectProgress();
  },
);

check(
  'cr-power-cut',
  { title: 'A transfer stays whole, whenever the power fails', points: 3, requires: ['7.12', '7.13'], stage },
  () =>
    sweepLosses('network', annPaysBob, (bank) => {
      restartAll(bank);
      for (const server of [0, 1]) tempt(bank, server);
      restartAll(bank);
      bank.run.dropNothing();
      finishWithCopies(bank);
    }),
);

check(
  'cr-blocked',
  {
    title: 'Restarted servers serve other accounts while a coordinator stays down',
    points: 2,
    requires: ['7.12'],
    stage,
  },
  () =>
    sweepLosses('network', annPaysBob, (bank) => {
      restartAll(bank);
      bank.run.crash(2);
      bank.run.dropNothing();
      bank.serve(transfer('amy', 'ben', 5), read('amy', 'ben'));
    }),
);

check(
  'cr-transfer',
  { title: 'A server can crash at any point of a transfer', points: 3, requires: ['7.12', '7.13'], stage },
  () => {
    for (const coordinator of [2, 0])
      sweepRestarts([(bank) => bank.ask(coordinator, transfer('ann', 'bob', 30))], tempt);
  },
);

check(
  'cr-read',
  { title: 'A server can crash at any point of a read', points: 2, requires: ['7.12'], stage },
  () =>
    sweepRestarts(
      [
        (bank) => {
          bank.run.drop('messages from node 2 to node 1', (from, to) => from === 2 && to === 1);
          bank.ask(2, read('ann', 'bob'));
        },
        (bank) => {
          bank.ask(0, transfer('ann', 'bob', 30));
          bank.run.dropNothing();
        },
      ],
      () => undefined,
    ),
);

check(
  'cr-next-transaction',
  { title: 'A restarted coordinator keeps its transactions apart', points: 3, requires: ['7.14'], stage },
  () =>
    sweepRestarts([annPaysBob], (bank, victim) => {
      bank.run.heal();
      bank.ask(victim, transfer('amy', 'ben', 5), 0);
      bank.run.crash(victim);
      bank.run.restart(victim);
      bank.ask(victim, transfer('cat', 'bob', 7));
    }),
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
