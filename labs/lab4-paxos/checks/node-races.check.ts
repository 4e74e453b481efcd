import { checksOf, property } from 'harness/author';
import type { Lab4 } from './interface.ts';
import type { RuleGroup } from './rules.ts';
import { type Draw, draws, MS } from './runs.ts';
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
