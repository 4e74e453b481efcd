import { checksOf, property } from 'harness/author';
import { progress } from '../guarantees.ts';
import type { Lab4 } from './interface.ts';
import type { RuleGroup } from './rules.ts';
import { allDecided, type Draw, draws, MS, propose, runPaxos, SOON, trusting } from './runs.ts';
import { DirectedRun } from './support/directed-run.ts';
import { survivePowerCut } from './support/fault-runs.ts';
import { CASTS, CRASH_RACES, RACES, RACES_OF_FIVE, type Race } from './support/races.ts';

const check = checksOf<Lab4>('node');

/** Time for delayed learns, which count too. */
const AFTERMATH = MS / 2;

function playAll(races: readonly Race[], stage: RuleGroup, draw: Draw): void {
  for (const race of races) {
    for (const [a, b, c] of CASTS) {
      const run = new DirectedRun(draw, stage);
      race(run, a, b, c);
      run.wait(AFTERMATH);
    }
  }
}

check(
  'pn-races',
  {
    title: 'Late and repeated messages of competing leaders choose no second value',
    points: 1,
    stage: 'retries',
    requires: ['4.20'],
    hint: 'Write down rnd, vrnd and vval of each node after each step. Which node should have stopped the second value?',
  },
  property(
    [draws],
    (_student, draw) => {
      playAll(RACES, 'retries', draw);
      for (const race of RACES_OF_FIVE) {
        const run = new DirectedRun(draw, 'retries', 5);
        race(run);
        run.wait(AFTERMATH);
        if (race === RACES_OF_FIVE.at(-1)) run.finish(3);
      }
    },
    { runs: 1 },
  ),
);

// A report shows the first unsafe check. This one comes after the races, whose pictures are shorter.
check(
  'pn-duel',
  {
    title: 'Retries back off, and two competing leaders decide',
    points: 1,
    stage: 'retries',
    requires: ['4.18'],
    hint: 'Wait longer after each round. A round takes four messages in a row.',
  },
  property(
    [draws],
    (_student, draw) => {
      const alone = runPaxos(draw, {
        stage: 'retries',
        nodes: 3,
        elections: trusting(() => 2),
        about: ['back-off'],
      });
      alone.start(2);
      propose(alone, draw, [2]);
      alone.runFor(30 * MS);
      alone.start();
      alone.expectEventually(
        progress('when the other nodes are up, the leader decides'),
        () => allDecided(alone, [2]),
        { within: SOON },
      );

      const run = runPaxos(draw, {
        stage: 'retries',
        nodes: 3,
        elections: trusting((id) => id),
        about: ['back-off'],
      });
      for (const from of run.ids) for (const to of run.ids) if (from !== to) run.slow(from, to, 45);
      run.start();
      propose(run, draw, [0]);
      run.runFor(30);
      propose(run, draw, [1]);
      run.expectEventually('Nodes 0 and 1 trust themselves, and decide', () => allDecided(run, [0, 1]), {
        within: 2 * SOON,
      });
    },
    { runs: 3 },
  ),
);

check(
  'pn-crash-races',
  {
    title: 'Messages from before a crash choose no second value',
    points: 1,
    stage: 'restarts',
    requires: ['4.23', '4.24', '4.25'],
    hint: 'Compare what the node knew before its crash with what it knows afterwards.',
  },
  property(
    [draws],
    (_student, draw) => {
      playAll(CRASH_RACES, 'restarts', draw);
      survivePowerCut(draw);
    },
    { runs: 1 },
  ),
);
