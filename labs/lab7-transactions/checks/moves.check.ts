import { checksOf, type NodeId, series, sweepCrashes } from 'harness/author';
import { type Lab7, MS } from './interface.ts';
import { Bank, PATIENCE } from './runs.ts';
import { MOVE_OUTAGES, OPEN_TRANSFER, sweepOutages } from './support/outages.ts';
import { ALL_PLOTS, MAIN_PLOTS, MOVE, PAYMENT } from './support/plots.ts';
import { attacked, randomRunsWithMoves } from './support/random-runs.ts';
import { move, read, transfer } from './support/requests.ts';
import { Story, serveCrowd } from './support/story.ts';
import { ONE_LINK, sweepLosses } from './support/sweeps.ts';

const check = checksOf<Lab7>('moves');
const stage = 'moves';

/** Moves Ann's shard along these servers. It stops at a move without an answer, which may be waiting for a lock. */
function moveAlong(story: Story, servers: readonly NodeId[], firstEpoch = 1): void {
  const mover = story.scriptedClient();
  for (const [index, to] of servers.entries()) {
    mover.askAndWait(story.owners[0], move(0, to, firstEpoch + index));
    story.owners[0] = to;
    if (mover.openRequest) return;
  }
}

function moveAndFinish(story: Story, servers: readonly NodeId[]): void {
  moveAlong(story, servers);
  story.tempt();
  story.finish();
}

/** The usual ending, with a search for a second owner before and after it. */
function finishWithOneOwner(story: Story): void {
  story.temptEachAlone();
  story.finishWithRestart();
  story.temptEachAlone();
  story.expectProgress();
}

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
    bank.scriptedClient().askAndWait(1, transfer('ann', 'bob', 30));
    const sentCount = bank.run.sent();
    bank.clients([move(0, 2, 1)]);
    for (let ms = 0; ms < PATIENCE && bank.run.sent() === sentCount; ms += MS) bank.run.runFor(MS);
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
  series(
    sweepLosses(ONE_LINK, [MOVE], (story) => {
      story.repeatRequests(0);
      story.run.dropNothing();
      story.expectAnswers();
      story.run.crash(0);
      story.serve(read('ann'));
    }),
  ),
);

check(
  'mv-outage',
  { title: 'A shard has one owner after a long outage', points: 1, requires: ['7.15', '7.19'], stage },
  series([
    ...sweepOutages(MOVE_OUTAGES, { finish: finishWithOneOwner }),
    ...sweepOutages(MOVE_OUTAGES, { atStart: (story) => story.restart(), finish: finishWithOneOwner }),
    // A lock moves to the server that can't reach its coordinator.
    ...sweepOutages([OPEN_TRANSFER], {
      atStart: (story) => moveAlong(story, [1]),
      finish: finishWithOneOwner,
    }),
  ]),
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
  { title: 'A shard can move at any point of any request', points: 1, requires: ['7.15', '7.18'], stage },
  series([
    ...sweepLosses(ONE_LINK, ALL_PLOTS, (story) => moveAndFinish(story, [1])),
    ...sweepLosses(ONE_LINK, MAIN_PLOTS, (story) => moveAndFinish(story, [1, 0])),
  ]),
);

check(
  'mv-receipts',
  {
    title: 'Requests and messages arrive again after many moves',
    points: 1,
    requires: ['7.15', '7.16'],
    stage,
  },
  series([
    () => {
      const story = new Story(PAYMENT);
      const mover = story.scriptedClient();
      for (let epoch = 1; epoch <= 11; epoch++) {
        story.client.askAndWait(2, transfer('ann', 'amy', 1));
        mover.askAndWait((epoch - 1) % 3, move(0, epoch % 3, epoch));
        story.expectAnswers();
      }
      story.owners[0] = 2;
      finishWithOneOwner(story);
    },
    () => {
      const story = new Story(PAYMENT);
      serveCrowd(story);
      moveAndFinish(story, [1]);
    },
    // The shard comes back while its first move may still be unconfirmed.
    ...sweepLosses(ONE_LINK, [MOVE], (story) => {
      story.client.repeat(1);
      story.tempt();
      if (story.isAnswered) moveAlong(story, [2, 0], 2);
      story.tempt();
      story.finish();
    }),
  ]),
);

check(
  'mv-back-and-forth',
  {
    title: 'A shard moves back and forth, and old messages arrive',
    points: 1,
    requires: ['7.15', '7.16', '7.17', '7.19'],
    stage,
  },
  () => {
    for (const restarts of [false, true]) {
      const story = new Story(PAYMENT);
      for (const [index, to] of [1, 0, 1].entries()) {
        story.serve(transfer('ann', 'amy', 10 + index));
        // The shard's first trip is lost, while copies of earlier messages arrive.
        const earlier = story.oldMessages();
        story.run.cut(1 - to, to);
        story.ask(1 - to, move(0, to, index + 1));
        story.repeatMessages(earlier.filter((message) => message.to !== to));
        story.run.heal();
        story.expectAnswers();
        if (restarts) story.restart();
        story.expectProgress();
        story.repeatMessages(story.oldMessages());
        story.repeatRequests(1);
        story.temptEachAlone();
        story.expectProgress();
      }
      // Node 0 finishes its transactions, which its crash would block.
      story.run.runFor(PATIENCE);
      // Old requests haven't moved the shard away from node 1.
      story.run.crash(0);
      story.serve(read('ann'));
    }
  },
);

check(
  'mv-crashes',
  { title: 'A server can crash at any point of a move', points: 2, requires: ['7.19'], stage },
  series(
    MAIN_PLOTS.map((plot) => () => {
      sweepCrashes({
        start() {
          const story = new Story(plot);
          // A request for two shards stays open, so its lock moves. One for Ann's shard leaves its receipt.
          story.run.cut(2, 1);
          story.begin();
          return story;
        },
        steps: [(story) => moveAlong(story, [1])],
        victims: [0, 1],
        finish(story) {
          story.temptEachAlone();
          story.tempt();
          story.run.heal();
          story.finishWithRestart();
        },
        crashesBeforeSends: true,
      });
    }),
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
