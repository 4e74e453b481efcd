import { checksOf } from 'harness/author';
import { type Lab7, MS } from './interface.ts';
import { Bank } from './runs.ts';
import { attacked, randomRunsWithMoves } from './support/random-runs.ts';
import { move, read, transfer } from './support/requests.ts';
import {
  annPaysBob,
  finishWithCopies,
  restartAll,
  sweepLosses,
  sweepRestarts,
  tempt,
} from './support/stories.ts';

const check = checksOf<Lab7>('moves');
const stage = 'moves';

check(
  'mv-new-owner',
  {
    title: 'A moved shard needs only its new owner',
    points: 2,
    requires: ['7.15', '7.16', '7.17', '7.18'],
    stage,
    isBasic: true,
  },
  () => {
    const bank = new Bank();
    bank.ask(1, transfer('ann', 'bob', 30));
    const sentCount = bank.run.sent();
    bank.clients([move(0, 2, 1)]);
    bank.run.runFor(10 * MS);
    // With an error of this name, the result lists the stage as something to do.
    if (bank.run.sent() === sentCount)
      throw Object.assign(new Error('moving a shard (7.15)'), { name: 'NotImplemented' });
    bank.expectAnswers();
    bank.run.crash(0);
    bank.serve(transfer('ann', 'bob', 5), read('ann', 'amy', 'bob'));
  },
);

check(
  'mv-lost',
  {
    title: 'A move is answered when the new owner has the shard, whatever is lost',
    points: 1,
    requires: ['7.15', '7.16', '7.17'],
    stage,
  },
  () =>
    sweepLosses(
      'link',
      (bank) => bank.ask(0, move(0, 2, 1)),
      (bank) => {
        bank.repeatRequests(0);
        bank.run.dropNothing();
        bank.expectAnswers();
        bank.run.crash(0);
        bank.serve(read('ann'));
      },
    ),
);

check(
  'mv-other-shards',
  { title: 'A blocked move holds up only its own shard', points: 1, requires: ['7.15'], stage },
  () => {
    const bank = new Bank(2);
    bank.run.crash(1);
    bank.ask(0, move(0, 1, 1));
    bank.serve(transfer('cat', 'cid', 5));
    bank.run.runFor(100 * MS);
    bank.run.restart(1);
    bank.serve(read('ann'));
    bank.expectProgress();
  },
);

check(
  'mv-locked',
  { title: 'A shard can move at any point of a transfer', points: 1, requires: ['7.15', '7.18'], stage },
  () =>
    sweepLosses('link', annPaysBob, (bank) => {
      bank.ask(0, move(0, 1, 1));
      tempt(bank, 1, 0);
      bank.run.dropNothing();
      finishWithCopies(bank);
    }),
);

check(
  'mv-receipts',
  {
    title: 'Requests arrive again after their shard has moved',
    points: 1,
    requires: ['7.15', '7.16'],
    stage,
  },
  () => {
    const inputs = [transfer('ann', 'amy', 30), move(0, 1, 1), transfer('ann', 'amy', 5), move(0, 0, 2)];
    for (const count of [2, 4]) {
      const bank = new Bank();
      bank.serve(...inputs.slice(0, count));
      finishWithCopies(bank);
    }
  },
);

check(
  'mv-back-and-forth',
  {
    title: 'A shard moves back and forth, and old messages arrive',
    points: 2,
    requires: ['7.15', '7.16', '7.17', '7.19'],
    stage,
  },
  () => {
    for (const restarts of [false, true]) {
      const bank = new Bank();
      for (const [index, to] of [1, 0, 1].entries()) {
        bank.serve(transfer('ann', 'amy', 10 + index));
        // The shard's first trip is lost, while copies of earlier messages arrive.
        const earlier = [...bank.sent];
        bank.run.cut(1 - to, to);
        bank.ask(1 - to, move(0, to, index + 1));
        bank.repeatMessages(earlier.filter((message) => message.to !== to));
        bank.run.heal();
        bank.expectAnswers();
        if (restarts) restartAll(bank);
        for (const server of [0, 1]) tempt(bank, server, 0);
        finishWithCopies(bank);
      }
      // Old requests haven't moved the shard away from node 1.
      bank.run.runFor(5 * MS);
      bank.run.crash(0);
      bank.serve(read('ann'));
    }
  },
);

check(
  'mv-crashes',
  { title: 'A server can crash at any point of a move', points: 2, requires: ['7.19'], stage },
  () =>
    sweepRestarts(
      [
        (bank) => bank.ask(0, transfer('ann', 'amy', 30)),
        (bank) => bank.ask(0, move(0, 1, 1)),
        (bank) => tempt(bank, 1, 0),
      ],
      (bank, victim) => tempt(bank, victim, 0),
    ),
);

check(
  'mv-adversary',
  {
    title: 'Shards move while clients and an adversary work',
    points: 2,
    requires: ['7.15', '7.16', '7.17', '7.18', '7.19'],
    stage,
  },
  randomRunsWithMoves(attacked('restart'), 120),
);
