import { adversaries, checksOf, fc, property, schedules } from 'harness/author';
import { playWithHeartbeats, playWithLeaders, survivePowerCut } from './fault-runs.ts';
import type { Lab4 } from './interface.ts';
import { draws, MS } from './runs.ts';

const check = checksOf<Lab4>('node');

const FAULTS = ['loss', 'duplication', 'delay', 'crash', 'restart', 'partition', 'one-way'] as const;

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
