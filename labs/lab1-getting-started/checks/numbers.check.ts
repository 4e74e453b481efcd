import { checksOf, expect, formatValue } from 'harness/author';
import type { Lab1 } from './interface.ts';
import { FAILURE_MODELS, FAILURES, PROPERTIES } from './support/names.ts';

const check = checksOf<Lab1>('numbers');

check(
  'downtime',
  { title: 'Availability and downtime are converted', points: 1, requires: ['1.44'] },
  (student) => {
    for (const [availability, minutes] of [
      [0.9999, 52.56],
      [0.995, 2628],
      [1, 0],
      [0, 525_600],
    ] as const) {
      expect(student.downtimeMinutes(availability), `downtimeMinutes(${availability})`).toBeCloseTo(
        minutes,
        6,
      );
      expect(student.availabilityOf(minutes), `availabilityOf(${minutes})`).toBeCloseTo(availability, 9);
    }
  },
);

check(
  'downtime-text',
  {
    title: 'formatMinutes returns days, hours and minutes',
    points: 1,
    requires: ['1.45', '1.46'],
    hint: 'Round before you split the minutes into hours and days.',
  },
  (student) => {
    for (const [minutes, text] of [
      [52.56, '53 min'],
      [10.2, '10 min'],
      [59.7, '1 h 0 min'],
      [1439.8, '1 d 0 h 0 min'],
      [0, '0 min'],
      [120, '2 h 0 min'],
      [1445, '1 d 0 h 5 min'],
      [2628, '1 d 19 h 48 min'],
      [525_600, '365 d 0 h 0 min'],
    ] as const) {
      expect(student.formatMinutes(minutes), `formatMinutes(${minutes})`).toBe(text);
    }
  },
);

check(
  'series-parallel',
  {
    title: 'The availability of systems is computed from their parts',
    points: 1,
    requires: ['1.47', '1.48'],
    hint: 'Multiply the probabilities that parts are up (series) or down (parallel).',
  },
  (student) => {
    for (const [availabilities, series, parallel] of [
      [[], 1, 0],
      [[0.9], 0.9, 0.9],
      [[0.9, 0.5], 0.45, 0.95],
      [[0.99, 0.99, 0.99], 0.970299, 0.999999],
      [[1, 0], 0, 1],
    ] as const) {
      const parts = `[${availabilities.join(', ')}]`;
      expect(student.inSeries(availabilities), `inSeries(${parts})`).toBeCloseTo(series, 9);
      expect(student.inParallel(availabilities), `inParallel(${parts})`).toBeCloseTo(parallel, 9);
    }
  },
);

check(
  'quorums',
  {
    title: 'Clusters and quorums tolerate f faults',
    points: 1,
    requires: ['1.49', '1.50'],
    hint: 'A quorum has at most n - f processes. How many processes do two such quorums share at least?',
  },
  (student) => {
    for (const [fault, f, cluster, quorum] of [
      ['crash', 0, 1, 1],
      ['crash', 1, 3, 2],
      ['crash', 2, 5, 3],
      ['crash', 10, 21, 11],
      ['byzantine', 0, 1, 1],
      ['byzantine', 1, 4, 3],
      ['byzantine', 2, 7, 5],
      ['byzantine', 10, 31, 21],
    ] as const) {
      expect(student.clusterSize(f, fault), `clusterSize(${f}, "${fault}")`).toBe(cluster);
      expect(student.quorumSize(f, fault), `quorumSize(${f}, "${fault}")`).toBe(quorum);
    }
  },
);

check(
  'classified',
  {
    title: 'All properties and failures are classified',
    points: 0,
    requires: ['1.51', '1.52'],
    hint: 'Hidden checks test whether the classes are correct.',
  },
  (student) => {
    for (const name of PROPERTIES) {
      const result = student.classifyProperty(name);
      expect(
        ['safety', 'liveness'].includes(result),
        `whether ${formatValue(result)} is a class for "${name}"`,
      ).toBe(true);
    }
    for (const name of FAILURES) {
      const result = student.classifyFailure(name);
      expect(
        FAILURE_MODELS.includes(result),
        `whether ${formatValue(result)} is a failure model for "${name}"`,
      ).toBe(true);
    }
  },
);
