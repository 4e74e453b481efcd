import { adversaries, checksOf, fc, property, schedules } from 'harness/author';
import type { Lab4 } from './interface.ts';
import { draws, MS } from './runs.ts';
import { playWithHeartbeats, playWithLeaders, survivePowerCut } from './support/fault-runs.ts';
import { playReigns, reigns } from './support/reigns.ts';

const check = checksOf<Lab4>('node');

const FAULTS = ['loss', 'duplication', 'delay', 'crash', 'restart', 'partition', 'one-way'] as const;

check(
  'pn-reigns',
  {
    title: 'Leaders that each get only so far choose no second value',
    points: 0,
    stage: 'retries',
    requires: ['4.20'],
    hint: 'Write down rnd, vrnd and vval of each node after each step. Which node should have stopped the second value?',
  },
  property([draws, reigns(false)], (_student, draw, all) => playReigns(draw, 'retries', all), { runs: 150 }),
);

check(
  'pn-crash-reigns',
  {
    title: 'Restarts between short reigns choose no second value',
    points: 1,
    stage: 'restarts',
    requires: ['4.23', '4.24', '4.25'],
    hint: 'Compare what the node knew before its crash with what it knows afterwards.',
  },
  property([draws, reigns(true)], (_student, draw, all) => playReigns(draw, 'restarts', all), { runs: 270 }),
);

check(
  'pn-agreement',
  {
    title: 'Under faults, no two nodes decide differently',
    points: 4,
    stage: 'restarts',
    requires: ['4.20', '4.24', '4.25'],
    hint: 'Start at the first wrong step of the trace. The later steps show the harm that it does.',
  },
  property(
    [
      draws,
      fc.oneof(
        { weight: 4, arbitrary: adversaries({ nodes: [3, 3], duration: 6 * MS, timeout: MS }) },
        { weight: 1, arbitrary: adversaries({ nodes: [4, 5], duration: 4 * MS, timeout: MS }) },
      ),
      fc.boolean(),
      fc.integer({ min: 1, max: 5 }),
    ],
    (_student, draw, schedule, isRestless, clients) => playWithLeaders(draw, schedule, isRestless, clients),
    { runs: 100 },
  ),
);

check(
  'pn-termination',
  {
    title: 'When the faults stop, all nodes decide',
    points: 3,
    stage: 'restarts',
    requires: ['4.17', '4.22'],
    hint: 'The leader starts rounds until one succeeds, and all other nodes learn the decision.',
  },
  property(
    [draws, schedules({ nodes: [2, 5], faults: [...FAULTS], stableWithin: 20 * MS, correct: 'majority' })],
    (_student, draw, schedule) => {
      survivePowerCut(draw);
      playWithHeartbeats(draw, schedule);
    },
    { runs: 25 },
  ),
);
