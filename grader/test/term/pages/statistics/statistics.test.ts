import { describe, expect, it } from 'vitest';
import type { CheckFailure, CheckResult } from '../../../../src/judging/result/schema.ts';
import { termOf } from '../../../../src/term/gradebook/cases/term/term.ts';
import { readBook } from '../../../../src/term/gradebook/facts/book/book.ts';
import { classCauses } from '../../../../src/term/pages/statistics/causes.ts';
import { hardestChecks } from '../../../../src/term/pages/statistics/statistics.ts';
import { folderWith, type Given, ROSTER, resultFiles } from '../../../gradebook/folders.ts';
import { course2020, oslo } from '../../../gradebook/records.ts';
import { failed } from '../../../reports/results.ts';

const LOGINS = ['ada', 'bob', 'Cleo'] as const;

const check = (id: string, verdict: CheckResult['verdict'], rule?: string) =>
  failed(0, 10, {
    id,
    title: `The ${id}`,
    hidden: id === 'h',
    verdict,
    failure: rule === undefined ? undefined : violationOf(rule),
  });
const violationOf = (rule: string): CheckFailure => ({
  kind: 'property',
  message: 'm',
  counterexample: [],
  requirements: [{ id: rule === 'late' ? '1.1' : '1.2', text: rule }],
});
const submission = (owner: (typeof LOGINS)[number], lab: string, ...checks: CheckResult[]): Given => ({
  owner,
  lab,
  commit: String(LOGINS.indexOf(owner)).repeat(40),
  at: oslo('2020-01-20T12:00'),
  more: { checks },
});

const labs = () => {
  const results = resultFiles(
    submission('ada', 'lab1', check('x', 'fail', 'late'), check('y', 'pass'), check('h', 'inconclusive')),
    submission('bob', 'lab1', check('x', 'fail', 'early'), check('y', 'fail', 'late'), check('h', 'not-run')),
    submission('Cleo', 'lab1', check('x', 'pass'), check('y', 'pass'), check('h', 'fail', 'late')),
    submission('ada', 'lab2', check('a', 'fail', 'early'), check('b', 'pass')),
    submission('bob', 'lab2', check('a', 'pass'), check('b', 'pass')),
  );
  return termOf(readBook(folderWith({ 'roster.csv': ROSTER, ...results }), course2020)).labs;
};

describe('statistics of checks', () => {
  it('list the checks of a lab by pass rate, the lowest first', () => {
    const rows = hardestChecks(labs()[0]!).map((one) => [
      one.id,
      `${one.passed} of ${one.of}`,
      one.failed,
      one.inconclusive,
      one.notRun,
      one.hidden,
    ]);
    expect(rows).toEqual([
      ['h', '0 of 3', 1, 1, 1, true],
      ['x', '1 of 3', 2, 0, 0, false],
      ['y', '2 of 3', 1, 0, 0, false],
    ]);
  });

  it('have one cause for each push, however many checks it fails', () => {
    expect(labs().flatMap(classCauses)).toMatchObject([
      { lab: 'lab1', text: 'late', owners: ['ada', 'Cleo'] },
      { lab: 'lab1', text: 'early', owners: ['bob'] },
      { lab: 'lab2', text: 'early', owners: ['ada'] },
    ]);
  });
});
