import { expect, it } from 'vitest';
import { audit } from '../../src/authoring/audit/audit.ts';
import { readLab } from '../../src/course/catalogue.ts';

/** The guarantee whose limit each bug misses, and its points. Code that is only slow still passes the lab. */
const EXPECTED = {
  'delay-always-increased': { guarantee: 'completeness', points: 87 },
  'delay-creeps-up': { guarantee: 'completeness', points: 88 },
  'alive-empty-at-start': { guarantee: 'completeness', points: 94 },
  'starts-with-two-deltas': { guarantee: 'completeness', points: 92 },
  'restores-after-thirty-replies': { guarantee: 'agreement', points: 88 },
  'starts-with-longer-delay': { guarantee: undefined, points: 95 },
};

it('counts a missed time limit of Lab 3 as a broken guarantee, which fails no basic scenario', async () => {
  const audited = await audit(readLab(3), 60, {
    full: true,
    isPointsOnly: true,
    includes: ({ name }) => name in EXPECTED,
  });
  const results = audited.map(({ name, outcomes, points }) => [
    name,
    { guarantee: outcomes.get('ln-stays')?.failure?.guarantee?.id, points },
  ]);
  expect(Object.fromEntries(results)).toEqual(EXPECTED);
});
