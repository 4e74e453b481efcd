import fc from 'fast-check';
import { expect, it } from 'vitest';
import { resultsOf } from '../../src/platforms/gradescope/results.ts';
import { broken, STUCK, scored, UNSAFE } from '../judging/scored-lab.ts';

const publicly = (rows, passAbove = 60) =>
  scored([...rows, { points: 30, hidden: true }], { staff: false, passAbove });
const NOT_RUN = { points: 1, verdict: 'inconclusive', cause: 'not-run' } as const;

it('scales the public points to 100', () => {
  const results = resultsOf(publicly([{ points: 56 }, { points: 14, failure: STUCK }]), undefined, false);
  expect(results.score).toBe(80);
  expect(results.output).toContain('56 of 70');
});

it('never scales unsafe code above the pass mark', () => {
  fc.assert(
    fc.property(fc.integer({ min: 1, max: 69 }), fc.nat(99), (points, mark) => {
      const result = publicly([{ points }, { points: 70 - points, failure: UNSAFE }], mark);
      expect(resultsOf(result, undefined, false).score).toBe(Math.min(mark, Math.floor((points * 10) / 7)));
    }),
  );
});

it.each([
  [false, 'failed'],
  [true, 'out-of-time'],
])('has no score if checks did not run (out of time: %s)', (isOutOfTime, state) => {
  const results = resultsOf(publicly([{ points: 69 }, NOT_RUN]), undefined, isOutOfTime);
  expect(results.extra_data.state).toBe(state);
  expect(JSON.stringify(results)).not.toContain('"score"');
});

it('limits the score if an endless loop uses up the time', () => {
  const loop = { points: 1, failure: broken(undefined, { kind: 'thrown', cause: 'loop' }) };
  expect(resultsOf(publicly([{ points: 68 }, loop, NOT_RUN]), undefined, true)).toMatchObject({
    score: 60,
    extra_data: { state: 'incomplete' },
  });
});

it('shows the same before publication, whatever the hidden checks find', () => {
  const [passed, failed] = [undefined, UNSAFE].map((failure) =>
    resultsOf(
      publicly([{ points: 70 }]),
      scored([{ points: 70 }, { points: 30, hidden: true, failure }]),
      false,
    ),
  );
  const shown = ({ output, tests }) => [
    output,
    tests.filter(({ visibility }) => visibility !== 'after_published'),
  ];
  expect([passed.score, failed.score]).toEqual([100, 70]);
  expect(shown(failed)).toEqual(shown(passed));
});

it('names the public check that limits the score', () => {
  const result = publicly([{ points: 69 }, { points: 1, failure: UNSAFE }]);
  expect(resultsOf(result, undefined, false).output).toMatch(/until this is fixed: .* \(check c1\)\./);
});
