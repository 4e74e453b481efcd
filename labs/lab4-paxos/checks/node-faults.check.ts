import { checksOf, fc, property } from 'harness/author';
import { progress } from '../guarantees.ts';
import type { Lab4 } from './interface.ts';
import { allDecided, draws, MS, propose, runPaxos, SOON, trusting } from './runs.ts';
import { failovers, playFailover } from './support/fault-runs.ts';
import { playLateLeader } from './support/late-leader.ts';
import { sentIn } from './support/messages.ts';

const check = checksOf<Lab4>('node');

check(
  'pn-high-round',
  {
    title: 'A new round is higher than all rounds that the node has promised or accepted',
    points: 1,
    stage: 'retries',
    requires: ['4.16'],
  },
  property(
    [draws, fc.integer({ min: 20, max: 300 }), fc.boolean()],
    (_student, draw, k, isAccepted) => {
      // Node 1 has started many rounds before it crashed. Node 2 has seen only the last one.
      const run = runPaxos(draw, {
        stage: 'retries',
        nodes: 3,
        elections: trusting(() => 2),
        forgedValues: draw.values,
        about: ['raise-rounds'],
      });
      run.start(0, 2);
      const rnd = 3 * k + 1;
      if (isAccepted) run.deliver(1, 2, { type: 'accept', from: 1, rnd, val: draw.values[1] ?? '' });
      else run.deliver(1, 2, { type: 'prepare', from: 1, crnd: rnd });
      run.runFor(MS);
      propose(run, draw);
      run.expectEventually(progress('the nodes decide'), () => allDecided(run), { within: SOON });

      playLateLeader(draw);
    },
    { runs: 4 },
  ),
);

check(
  'pn-lost',
  {
    title: 'The leader recovers from lost messages',
    points: 1,
    stage: 'retries',
    isBasic: true,
    requires: ['4.17'],
    hint: 'Set a timer. When it fires, the leader starts a higher round.',
  },
  property(
    [draws],
    (_student, draw) => {
      for (const type of ['prepare', 'promise', 'accept', 'learn']) {
        const run = runPaxos(draw, { stage: 'retries', nodes: 3, elections: trusting(() => 2) });
        run.drop(`every ${type}`, (_from, _to, message) => message.type === type);
        run.start();
        propose(run, draw);
        run.runFor(20 * MS);
        run.dropNothing();
        run.expectEventually(
          progress(`when no ${type} is lost anymore, the leader decides`),
          () => allDecided(run, [2]),
          {
            within: 2 * SOON,
          },
        );
      }
    },
    { runs: 2 },
  ),
);

check(
  'pn-failover',
  {
    title: 'When the leader crashes, the next one decides with the remaining majority',
    points: 1,
    stage: 'retries',
    isBasic: true,
    requires: ['4.11', '4.13', '4.15'],
    hint: 'A node keeps its client value until it leads. With one of three nodes down, each quorum includes the leader itself.',
  },
  property(
    [draws],
    (_student, draw) => {
      const run = runPaxos(draw, { stage: 'retries', nodes: 3 });
      run.start();
      propose(run, draw);
      run.runFor(draw.crashAt);
      run.crash(2);
      run.expectEventually(
        progress('with one of three nodes down, the next leader decides'),
        () => allDecided(run, [1]),
        { within: 2 * SOON },
      );
    },
    { runs: 3 },
  ),
);

check(
  'pn-keep-trying',
  {
    title: 'A leader without a quorum must keep trying',
    points: 1,
    stage: 'retries',
    requires: ['4.17'],
    hint: 'The delay must stop growing: after a long outage, the next round has to start soon.',
  },
  property(
    [draws],
    (_student, draw) => {
      const run = runPaxos(draw, {
        stage: 'retries',
        nodes: 3,
        elections: trusting(() => 2),
        about: ['keep-trying'],
      });
      run.start(2);
      propose(run, draw, [2]);
      run.runFor(300 * MS);
      run.start(0, 1);
      run.expectEventually(
        progress('when the other nodes are up, the leader decides'),
        () => allDecided(run, [2]),
        {
          within: SOON,
        },
      );
    },
    { runs: 2 },
  ),
);

check(
  'pn-interrupted',
  {
    title: 'A leader that is interrupted in each round backs off',
    points: 1,
    stage: 'retries',
    requires: ['4.1', '4.18'],
    hint: 'Wait for the timer before you start another round, also if you know that a round has failed.',
  },
  property(
    [draws],
    (_student, draw) => {
      let round: number | undefined;
      const run = runPaxos(draw, {
        stage: 'retries',
        nodes: 3,
        elections: trusting(() => 2),
        about: ['back-off', 'answer-prepares'],
        onStep: ({ node, effects }) => {
          const [prepare] = sentIn(effects, 'prepare');
          if (node === 2 && prepare !== undefined) round = Number(prepare.message.crnd);
        },
      });
      run.start(0, 2);
      propose(run, draw, [2]);
      for (let ms = 0; ms < 8 * MS; ms++) {
        run.runFor(1);
        if (round === undefined) continue;
        // The prepare of node 1 arrives first, and has a higher round.
        const crnd = round + 2;
        round = undefined;
        for (const to of [0, 2]) run.deliver(1, to, { type: 'prepare', from: 1, crnd });
      }
      run.expectEventually(progress('when node 1 is silent, the others decide'), () => allDecided(run), {
        within: SOON,
      });
    },
    { runs: 3 },
  ),
);

check(
  'pn-minority',
  {
    title: 'Only a majority decides, and the others catch up',
    points: 2,
    stage: 'catch-up',
    requires: ['4.20', '4.22'],
  },
  property(
    [draws],
    (_student, draw) => {
      // Each side of the partition has its own leader. Half of the nodes are no majority.
      for (const [small, large] of [
        [[0], [1, 2]],
        [
          [0, 1],
          [2, 3],
        ],
        [
          [0, 1],
          [2, 3, 4],
        ],
      ] as const) {
        let isHealed = false;
        const run = runPaxos(draw, {
          stage: 'catch-up',
          nodes: small.length + large.length,
          elections: trusting((id) => (id < small.length && !isHealed ? 0 : 2)),
        });
        run.partition(small, large);
        run.start();
        propose(run, draw);
        run.runFor(10 * MS);
        if (large.length > small.length)
          run.expectEventually(progress('a majority decides'), () => allDecided(run, large), {
            within: SOON,
          });
        isHealed = true;
        run.runFor(5 * MS);
        run.heal();
        run.expectEventually(
          progress('when the partition is healed, all nodes decide'),
          () => allDecided(run),
          { within: SOON },
        );
      }
    },
    { runs: 2 },
  ),
);

check(
  'pn-crashed-leader',
  {
    title: 'The next leader completes the round of a crashed one',
    points: 1,
    stage: 'catch-up',
    requires: ['4.20', '4.22'],
    hint: 'The value of the crashed leader may already be chosen.',
  },
  property(
    [failovers, fc.nat(32), fc.nat(6)],
    (_student, draw, at, afterEffects) => playFailover(draw, at, afterEffects),
    { runs: 30 },
  ),
);

check(
  'pn-learns-later',
  {
    title: 'A node that missed the decision learns it later',
    points: 3,
    stage: 'catch-up',
    requires: ['4.21', '4.22'],
    hint: 'Each undecided node keeps asking all others, even if it leads or has no client value.',
  },
  property(
    [draws, fc.boolean()],
    (_student, draw, isLeader) => {
      // Node 0 has no client value, but it may trust itself.
      let leader = 2;
      const setting = {
        stage: 'catch-up' as const,
        nodes: 3,
        elections: trusting((id) => (id === 0 && isLeader ? 0 : leader)),
      };
      const deaf = runPaxos(draw, setting);
      deaf.drop('every learn to node 0', (_from, to, { type }) => type === 'learn' && to === 0);
      deaf.start();
      propose(deaf, draw, [2]);
      deaf.expectEventually(progress('the leader decides'), () => allDecided(deaf, [2]), { within: SOON });
      deaf.crash(1);
      deaf.runFor(MS / 2);
      deaf.dropNothing();
      deaf.expectEventually(progress('a node that received no learns decides'), () => allDecided(deaf), {
        within: SOON,
      });

      const cut = runPaxos(draw, setting);
      cut.start();
      cut.cut(1, 0);
      cut.cut(2, 0);
      propose(cut, draw);
      cut.runFor(25 * MS);
      cut.crash(2);
      leader = 1;
      cut.heal();
      cut.expectEventually(
        progress('a node that received no messages for a while decides'),
        () => allDecided(cut),
        {
          within: SOON,
        },
      );

      const down = runPaxos(draw, setting);
      down.start(1, 2);
      propose(down, draw, [1, 2]);
      down.runFor(5 * MS);
      down.start(0);
      down.expectEventually(progress('a node that was down decides'), () => allDecided(down), {
        within: SOON,
      });
    },
    { runs: 4 },
  ),
);
