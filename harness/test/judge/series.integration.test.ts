import { expect, it } from 'vitest';
import { kindOf } from '../../src/checks/lab-test.ts';
import { series } from '../../src/checks/property.ts';
import { judgeTexts } from './judge-texts.ts';

const CHECKS = `import { expect, labTest, series } from 'harness/author';
  labTest('doubles', series([1, 2, 3].map((n) => (student) => {
    expect(new student.Subject().double(n), 'the double').toBe(2 * n);
  })));`;
const RIGHT = 'export class Subject { double(n: number) { return 2 * n; } }';
const WRONG_AT_2 = 'export class Subject { double(n: number) { return n === 2 ? 0 : 2 * n; } }';

const replaying = (values: readonly number[]) => ({
  job: { replays: { doubles: [{ values, lost: [], stopAtViolation: false }] } },
});

it('plays each script once, however many seeds there are', async () => {
  const { outcomes } = await judgeTexts(RIGHT, CHECKS, { job: { seeds: [1, 2] } });
  expect(outcomes).toMatchObject([{ verdict: 'pass', runs: 3 }]);
  expect(kindOf(series([() => {}]))).toBe('example');
});

it('reports only the script that fails, without a seed', async () => {
  const failure = (await judgeTexts(WRONG_AT_2, CHECKS)).outcome('doubles')?.failure;
  expect(failure?.replay?.values).toEqual([1]);
  expect(failure?.counterexample).toEqual(['const subject = new Subject()', 'subject.double(2) // → 0']);
  expect(failure?.seed).toBeUndefined();
});

it.each([
  { values: [0], verdict: 'pass' },
  { values: [1], verdict: 'fail' },
  { values: [7], verdict: 'fail' },
  { values: [], verdict: 'fail' },
])('replays the script that $values names, or else all', async ({ values, verdict }) => {
  expect((await judgeTexts(WRONG_AT_2, CHECKS, replaying(values))).verdicts).toEqual({ doubles: verdict });
});

it('reports an unsafe script instead of an earlier one that only stalls', async () => {
  const checks = `import { labTest, series, simulate } from 'harness/author';
    const failing = (kind) => () => {
      const run = simulate({ nodes: 1, node: () => ({}) });
      run.start();
      run.expectNow({ id: kind, title: kind, kind }, () => 'it is broken');
    };
    labTest('stories', series([failing('progress'), failing('safety')]));`;
  const failure = (await judgeTexts(RIGHT, checks)).outcome('stories')?.failure;
  expect(failure).toMatchObject({ guarantee: { kind: 'safety' }, replay: { values: [1] } });
});
