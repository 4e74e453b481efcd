import type { ExpectedCheck, Lab } from '../../src/course/catalogue.ts';
import { score } from '../../src/judging/points/score.ts';
import type { ReportedOutcome } from '../../src/judging/result/judging-records.ts';
import type { CheckFailure, Result } from '../../src/judging/result/schema.ts';
import { resultOf } from '../reports/results.ts';

export const PUBLIC_SEED = 3;
export const SECRET_SEED = 987_654;
export const REQUIREMENTS = ['3.1', '3.2', '3.3', '3.4'];
export const HARM = 'nodes 0 and 2 decided different values';

export const broken = (requirement?: string, more: Partial<CheckFailure> = {}): CheckFailure => ({
  kind: 'expectation',
  message: 'wrong',
  counterexample: [],
  requirement,
  ...more,
});
/** A wrong step that can break agreement. */
export const dangerous = (requirement: string, more: Partial<CheckFailure> = {}): CheckFailure =>
  broken(requirement, {
    run: {
      steps: 1,
      firstViolation: { step: 1, node: 0, rule: 'r', text: 'erred', places: [], explains: ['agreement'] },
    },
    ...more,
  });
export const UNSAFE = broken(undefined, {
  kind: 'property',
  message: `Agreement: ${HARM}`,
  guarantee: { id: 'agreement', kind: 'safety', text: HARM },
});
export const STUCK = broken(undefined, {
  guarantee: { id: 'progress', kind: 'progress', text: 'no node decided' },
});
export const UNWRITTEN = broken(undefined, { kind: 'not-implemented' });

/** A check with its outcome. It passes unless it has a failure. */
export type Row = Partial<ExpectedCheck & ReportedOutcome> & { readonly points: number };

export function checksOf(rows: readonly Row[]): ExpectedCheck[] {
  return rows.map(({ verdict: _, failure: __, wrongSteps: ___, ...row }, i) => ({
    id: `c${i}`,
    title: `Check ${i}`,
    part: 'core',
    stage: 'first',
    hint: '',
    requires: [],
    hidden: false,
    kind: 'property',
    ...row,
  }));
}

/** Scores a lab with the checks c0, c1 and so on. Its part `extra` is optional. */
export function scored(
  rows: readonly Row[],
  {
    passAbove = 60,
    passAt = undefined as number | undefined,
    safetyLimit = true,
    staff = true,
    hasGuarantees = true,
    isSelfStudy = undefined as true | undefined,
    only = undefined as string | undefined,
  } = {},
): Result {
  const all = checksOf(rows);
  const lab: Lab = {
    manifest: {
      ...{ id: 'lab3', title: 'Lab', folder: 'lab3-x', files: [], given: [], exports: {}, seed: PUBLIC_SEED },
      parts: [
        { id: 'core', title: 'Core' },
        { id: 'extra', title: 'Extra', isOptional: true },
      ],
      stages: ['first', 'second'].map((id) => ({ id, title: id })),
      ...(hasGuarantees && { guarantees: [{ id: 'agreement', title: 'Agreement', kind: 'safety' }] }),
    },
    requirements: REQUIREMENTS.map((id) => ({ id, text: `Text of ${id}.` })),
    expected: all.filter(({ hidden }) => staff || !hidden),
    hiddenPoints: all.reduce((sum, { hidden, points }) => sum + (hidden ? points : 0), 0),
    ...{ staff, checks: [], hash: '' },
  };
  const outcomes = rows.map(
    (row, i): ReportedOutcome => ({
      id: `c${i}`,
      verdict: row.failure ? 'fail' : 'pass',
      runs: 1,
      ms: 1,
      output: '',
      ...row,
    }),
  );
  const findings = { outcomes, declared: all.map(({ id }) => id) };
  const chosen = lab.expected.filter(({ id, stage }) => [undefined, id, stage].includes(only));
  return resultOf([], {
    ...score(lab, chosen, findings, { passAbove, passAt, safetyLimit, isSelfStudy }),
    ...(isSelfStudy && { isSelfStudy }),
    ...(only && { only }),
    passAbove,
    passAt,
  });
}
