import { Chalk } from 'chalk';
import { describe, expect, it } from 'vitest';
import { markdown } from '../../src/feedback/formats/markdown.ts';
import { checkList, stageLine, stageList } from '../../src/feedback/terminal/overview.ts';
import { broken, dangerous, scored } from '../judging/scored-lab.ts';

const terminal = { width: 100, colour: new Chalk({ level: 0 }) };

describe.each([
  [
    'another check has paid for its requirement',
    { points: 6, failure: broken('3.1', { kind: 'property', property: 'P' }) },
  ],
  ['it has no points', { points: 0, failure: broken('3.2', { kind: 'thrown' }) }],
])('a failed check that costs nothing, because %s', (_why, row) => {
  const result = scored([
    { points: 1 },
    { points: 9, failure: broken('3.1') },
    { points: 11 - row.points, stage: 'second' },
    { ...row, stage: 'second' },
  ]);
  const full = row.points === 0 ? '' : `${row.points} of ${row.points}`;

  it('gives its stage a warning instead of ✗', () => {
    expect(stageList(result, terminal).split('\n')).toEqual([
      '  ✗ 1. first    5 of 10  ← fix this first',
      '  ! 2. second  11 of 11  fails, but costs no more points',
    ]);
    expect(stageLine(result, terminal)).toBe('  ✗ !  1. first: 5 of 10');
  });

  it('has a warning in the list of checks', () => {
    expect(checkList(result, terminal)).toMatch(new RegExp(`✗ c1 .* 4 of 9\n.*\n! c3  Check 3 *${full}$`));
  });

  it('has a warning in the summary for CI', () => {
    expect(markdown([{ ...result, checks: result.checks.slice(2) }])).toContain(
      `### ! Check c3${full && ` (${full})`}\n`,
    );
  });
});

it('puts a warning instead of ✓ beside the points that a dangerous step costs', () => {
  const result = scored([
    { points: 15, wrongSteps: [dangerous('3.1')] },
    { points: 15, stage: 'second', wrongSteps: [dangerous('3.2')] },
  ]);
  expect(stageList(result, terminal).split('\n')).toEqual([
    '  ! 1. first   13 of 15  ← fix this first',
    '  ! 2. second  13 of 15  deduction',
  ]);
  expect(checkList(result, terminal)).not.toContain('✓');
});

it('shows no tick and no points for a stage that only hidden checks grade', () => {
  const result = { ...scored([{ points: 15 }, { points: 0, stage: 'second' }]), hiddenNotRun: 10 };
  expect(stageList(result, terminal)).toMatch(/· 2\. second +graded later$/);
});

it('joins the stages with the same result, but only above a failure', () => {
  const listOf = (failure) => {
    const result = scored(
      [1, 2, 3, 4, 5].map((points) => ({ points, ...(points % 2 === 0 && { failure }) })),
    );
    const stages = result.checks.map(({ id, earned, points }) => ({
      id,
      title: id,
      points: earned,
      of: points,
    }));
    const checks = result.checks.map((check) => ({ ...check, stage: check.id }));
    return stageList({ ...result, stages, checks }, terminal).split('\n');
  };
  expect(listOf(broken(undefined, { kind: 'thrown' }))).toEqual([
    '  ✓ Stages 1, 3 and 5   9 of  9',
    '  ✗ 2. c1               0 of  2  ← fix this first',
    '  ✗ 4. c3               0 of  4',
  ]);
  expect(listOf(undefined)).toHaveLength(5);
});
