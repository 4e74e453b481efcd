import { checksOf, property } from 'harness/author';
import { DirectedRun } from './directed-run.ts';
import type { Lab4 } from './interface.ts';
import { CASTS, CRASH_RACES, RACES, type Race } from './races.ts';
import type { Stage } from './rules.ts';
import { type Draw, draws, MS } from './runs.ts';

const check = checksOf<Lab4>('node');

function playAll(races: readonly Race[], stage: Stage, draw: Draw): void {
  let last: DirectedRun | undefined;
  for (const race of races) {
    for (const [a, b, c] of CASTS) {
      last = new DirectedRun(draw, stage);
      race(last, a, b, c);
      // Delayed learns count too.
      last.wait(MS / 2);
    }
  }
  // Only now: a lack of progress must not hide a second value in a later race.
  last?.finish(0);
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
  property([draws], (_student, draw) => playAll(RACES, 'retries', draw), { runs: 1 }),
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
  property([draws], (_student, draw) => playAll(CRASH_RACES, 'restarts', draw), { runs: 1 }),
);
