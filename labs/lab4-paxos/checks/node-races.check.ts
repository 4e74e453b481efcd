import { checksOf, property } from 'harness/author';
import type { Lab4 } from './interface.ts';
import { draws } from './runs.ts';
import { playReigns, reigns } from './support/reigns.ts';

const check = checksOf<Lab4>('node');

check(
  'pn-races',
  {
    title: 'Late and repeated messages of competing leaders choose no second value',
    points: 1,
    stage: 'retries',
    requires: ['4.20'],
    hint: 'Write down rnd, vrnd and vval of each node after each step. Which node should have stopped the second value?',
  },
  property([draws, reigns(false)], (_student, draw, all) => playReigns(draw, 'retries', all), { runs: 450 }),
);

check(
  'pn-crash-races',
  {
    title: 'Messages from before a crash choose no second value',
    points: 2,
    stage: 'restarts',
    requires: ['4.23', '4.24', '4.25'],
    hint: 'Compare what the node knew before its crash with what it knows afterwards.',
  },
  property([draws, reigns(true)], (_student, draw, all) => playReigns(draw, 'restarts', all), { runs: 650 }),
);
