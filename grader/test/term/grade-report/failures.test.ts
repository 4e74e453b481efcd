import { describe, expect, it } from 'vitest';
import { groupFailures } from '../../../src/term/grade-report/failures.ts';
import { resultOf } from '../../gradebook/folders.ts';
import { failed } from '../../reports/results.ts';

describe('failures', () => {
  const check = (id: string, points: number, line: number) => {
    const place = { path: 'a.ts', line, column: 1, fn: 'f' };
    return failed(0, points, { id, failure: { kind: 'thrown', message: 'm', place, counterexample: [] } });
  };

  it('are grouped by cause, the most expensive first', () => {
    const checks = [check('a', 5, 1), check('b', 3, 2), check('c', 4, 2)];
    const groups = groupFailures(resultOf({ more: { checks } }));
    expect(groups.map(({ checks: [{ id }], lost }) => [id, lost])).toEqual([
      ['b', 7],
      ['a', 5],
    ]);
  });
});
