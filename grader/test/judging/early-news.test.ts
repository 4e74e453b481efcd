import { Chalk } from 'chalk';
import { describe, expect, it } from 'vitest';
import { ProgressLine } from '../../src/feedback/terminal/progress.ts';
import { FailingStage } from '../../src/judging/judge/failing-stage.ts';
import { inJudgingOrder } from '../../src/judging/judge/judging-order.ts';
import { checksOf, STUCK, UNWRITTEN } from './scored-lab.ts';

const parts = [
  { id: 'core', title: 'Core' },
  { id: 'extra', title: 'Extra' },
];
const STAGED = { parts, stages: [{ id: 'first' }, { id: 'second' }] };

it('runs the stages in order, and leaves explorations to the second judge', () => {
  const checks = checksOf([
    { kind: 'exploration' },
    { stage: 'second', kind: 'example' },
    { kind: 'example', hidden: true },
    { kind: 'property' },
    { kind: 'example' },
  ]);
  expect(inJudgingOrder(checks, 'simulated', STAGED).map(({ id }) => id)).toEqual([
    'c4',
    'c3',
    'c2',
    'c1',
    'c0',
  ]);
});

describe('the failing stage', () => {
  const told = (rows, manifest = STAGED) => {
    const failing = new FailingStage(manifest);
    return checksOf(rows).flatMap(
      (check, i) => failing.take(check, { verdict: rows[i].failure ? 'fail' : 'pass', ...rows[i] }) ?? [],
    );
  };
  const first = { failure: STUCK };
  const second = { failure: STUCK, stage: 'second' };

  it('is told once, and again only for an earlier stage', () => {
    expect(told([{}, { verdict: 'inconclusive' }, second, second, first, second])).toEqual([
      'stage 2',
      'stage 1',
    ]);
  });

  it('is none that builds on unwritten code', () => {
    expect(told([{ failure: UNWRITTEN }, second])).toEqual([]);
    expect(told([{ failure: UNWRITTEN, isBasic: true }, first])).toEqual([]);
    expect(told([{ failure: UNWRITTEN }, first])).toEqual(['stage 1']);
  });

  it('is a part in a lab without stages, whatever the other parts lack', () => {
    expect(told([{ failure: UNWRITTEN }, { ...first, part: 'extra' }], { parts })).toEqual(['Extra']);
  });
});

it.each([true, false])('shows the cross at once, and keeps it (terminal: %s)', (isTTY) => {
  const lines = [];
  const stream = { isTTY, write: (text) => lines.push(text) };
  const line = new ProgressLine(stream, stream, { width: 80, colour: new Chalk({ level: 0 }) });
  const [check, ...others] = checksOf(Array(10).fill({}));
  line.take({ type: 'planned', checks: 10 });
  line.take({ type: 'ended', check });
  line.take({ type: 'failing', stage: 'stage 1' });
  expect(lines.at(-1)).toContain('✗ stage 1 fails · Checking   1/10');
  for (const check of others) line.take({ type: 'ended', check });
  expect(lines.at(-1)).toContain('✗ stage 1 fails · Checking  10/10');
});
