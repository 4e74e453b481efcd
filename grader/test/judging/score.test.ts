import fc from 'fast-check';
import type { Outcome } from 'harness/runtime';
import { describe, expect, it } from 'vitest';
import type { ExpectedCheck, Lab } from '../../src/course/catalogue.ts';
import { outlookOf, score } from '../../src/judging/points/score.ts';

type Verdict = Outcome['verdict'];
const PASS_ABOVE = 60;

/** A lab with a check for each entry in `points`: check-0, check-1 and so on. The last `hidden` ones are hidden. */
function labOf(points: readonly number[], { hidden = 0 } = {}): Lab {
  const expected = points.map(
    (worth, i): ExpectedCheck => ({
      id: `check-${i}`,
      part: i % 2 === 0 ? 'even' : 'odd',
      title: `Check ${i}`,
      points: worth,
      hint: '',
      requires: [],
      hidden: i >= points.length - hidden,
      kind: 'example',
    }),
  );
  const publicPoints = expected
    .filter((check) => !check.hidden)
    .reduce((sum, check) => sum + check.points, 0);
  return {
    manifest: {
      id: 'lab3',
      title: 'Lab',
      folder: 'lab3-x',
      files: ['**/*.ts'],
      given: [],
      exports: {},
      seed: 1,
      parts: [
        { id: 'even', title: 'Even' },
        { id: 'odd', title: 'Odd' },
      ],
    },
    requirements: [],
    expected,
    staff: true,
    hiddenPoints: 100 - publicPoints,
    checks: [],
    hash: '',
  };
}

/** Scores a lab with these outcomes. By default, each check with an outcome is declared once. */
function scoreOf(
  lab: Lab,
  verdicts: Readonly<Record<string, Verdict>>,
  { declared = Object.keys(verdicts), chosen = lab.expected } = {},
) {
  const outcomes = Object.entries(verdicts).map(([id, verdict]) => ({
    id,
    verdict,
    runs: 1,
    ms: 1,
    output: '',
  }));
  return score(lab, chosen, { outcomes, declared }, { passAbove: PASS_ABOVE });
}

describe('score', () => {
  it('adds up the points of the passed checks', () => {
    const verdicts = { 'check-0': 'pass', 'check-1': 'fail', 'check-2': 'inconclusive' } as const;
    expect(scoreOf(labOf([40, 30, 30]), verdicts)).toMatchObject({
      points: 40,
      parts: [
        { id: 'even', title: 'Even', points: 40, of: 70 },
        { id: 'odd', title: 'Odd', points: 0, of: 30 },
      ],
      provisional: true,
      outlook: 'failed',
    });
  });

  it('gives no points for a check that no file declares', () => {
    const scored = scoreOf(labOf([50, 50]), { 'check-0': 'pass' });
    expect(scored.points).toBe(50);
    expect(scored.checks[1]).toMatchObject({ verdict: 'inconclusive', earned: 0 });
    expect(scored.flags).toEqual([expect.stringContaining('check-1')]);
  });

  it('gives no points for a check that is declared twice', () => {
    const scored = scoreOf(labOf([100]), { 'check-0': 'pass' }, { declared: ['check-0', 'check-0'] });
    expect(scored.points).toBe(0);
    expect(scored.flags).toEqual([expect.stringContaining('check-0')]);
  });

  it('gives no points for a check that is not in the manifest', () => {
    const scored = scoreOf(labOf([100]), { 'check-0': 'fail', extra: 'pass' });
    expect(scored.points).toBe(0);
  });

  it('gives no points if nothing was judged', () => {
    const lab = labOf([100]);
    expect(score(lab, lab.expected, undefined, { passAbove: PASS_ABOVE })).toMatchObject({
      points: 0,
      of: 100,
      outlook: 'failed',
    });
  });

  it('counts only the chosen checks', () => {
    const lab = labOf([40, 60]);
    const scored = scoreOf(
      lab,
      { 'check-1': 'pass' },
      { declared: ['check-0', 'check-1'], chosen: lab.expected.slice(1) },
    );
    expect(scored).toMatchObject({ points: 60, of: 60, flags: [] });
    expect(scored.checks[0]?.verdict).toBe('not-run');
  });

  it('never grows when a check fails, and never exceeds the maximum', () => {
    const verdict = fc.constantFrom<Verdict>('pass', 'fail', 'inconclusive');
    const checks = fc.array(fc.tuple(fc.nat(20), verdict), { minLength: 1, maxLength: 12 });
    fc.assert(
      fc.property(checks, fc.nat(11), (list, index) => {
        const lab = labOf(list.map(([points]) => points));
        const verdicts = Object.fromEntries(list.map(([, one], i) => [`check-${i}`, one]));
        const before = scoreOf(lab, verdicts);
        const after = scoreOf(lab, { ...verdicts, [`check-${index % list.length}`]: 'fail' });
        expect(after.points).toBeLessThanOrEqual(before.points);
        expect(before.points).toBeLessThanOrEqual(before.of);
        expect(before.parts.reduce((sum, part) => sum + part.points, 0)).toBe(before.points);
      }),
    );
  });
});

describe('the outlook', () => {
  it('is "passed" only above the limit', () => {
    expect([60, 61].map((points) => outlookOf(points, 0, { passAbove: PASS_ABOVE }))).toEqual([
      'failed',
      'passed',
    ]);
  });

  it('is certain, possible or out of reach while the hidden points are unknown', () => {
    expect([30, 31, 60, 61].map((points) => outlookOf(points, 30, { passAbove: PASS_ABOVE }))).toEqual([
      'out-of-reach',
      'possible',
      'possible',
      'certain',
    ]);
  });
});
