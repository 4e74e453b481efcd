import { scoreOf } from '../../../course/policy/grades/grades.ts';
import { Rational } from '../../../course/policy/rational.ts';
import type { CheckResult } from '../../../judging/result/schema.ts';
import { type LabEntry, labsOf, type Term } from '../../gradebook/gradebook.ts';
import { groupBy } from '../../lookup.ts';

/** A bar of a histogram. */
export interface Bin {
  readonly label: string;
  readonly count: number;
}

/** Counts scores in ranges of ten points. Each range includes one of its ends. */
export function distribution(
  scores: readonly Rational[],
  included: 'lower' | 'upper' = 'upper',
): readonly Bin[] {
  const counts = new Array<number>(10).fill(0);
  for (const score of scores) {
    const tens = score.toNumber() / 10;
    // 0 points are in the first range, and 100 in the last.
    const index = Math.max(0, Math.min(9, included === 'lower' ? Math.floor(tens) : Math.ceil(tens) - 1));
    counts[index] = (counts[index] ?? 0) + 1;
  }
  return counts.map((count, index) => ({ label: `${index * 10}–${index * 10 + 10}`, count }));
}

export function median(values: readonly Rational[]): Rational | undefined {
  const sorted = [...values].sort((a, b) => a.compare(b));
  const upper = sorted[Math.floor(sorted.length / 2)];
  const lower = sorted[Math.floor((sorted.length - 1) / 2)];
  return upper === undefined || lower === undefined ? undefined : upper.plus(lower).over(Rational.of(2));
}

export function mean(values: readonly Rational[]): Rational | undefined {
  return values.length === 0 ? undefined : Rational.sum(values).over(Rational.of(values.length));
}

/** The scores and late days of a lab's students. */
interface LabStatistics {
  /** Of students with a submission. */
  readonly scores: readonly Rational[];
  /** The number of students with 0, 1, … days late. */
  readonly late: readonly Bin[];
}

/** The last bin also contains all students who were later. */
const LATE_BINS = 8;

export function labStatistics(term: Term, lab: string): LabStatistics {
  const labs = labsOf(term.students, [lab]);
  const submitted = labs.filter(({ assessment }) => assessment.line.work.kind === 'handed-in');
  const late = new Array<number>(LATE_BINS).fill(0);
  for (const { assessment } of submitted) {
    const bin = Math.min(LATE_BINS - 1, assessment.daysLate);
    late[bin] = (late[bin] ?? 0) + 1;
  }
  return {
    scores: submitted.flatMap(({ assessment }) => scoreOf(assessment) ?? []),
    late: late.map((count, days) => ({ label: days === LATE_BINS - 1 ? `${days}+` : String(days), count })),
  };
}

/** The verdicts of a check on all submissions that count. */
interface CheckStatistics extends Pick<CheckResult, 'id' | 'title' | 'part' | 'hidden' | 'points'> {
  readonly lab: string;
  readonly passed: number;
  readonly failed: number;
  readonly inconclusive: number;
  readonly notRun: number;
}

/** Ordered like the checks in the results. */
export function checkStatistics(lab: LabEntry): readonly CheckStatistics[] {
  const all = lab.owners.flatMap(({ counted }) => counted).flatMap(({ result }) => result.checks);
  return [...groupBy(all, ({ id }) => id).values()].map((same) => {
    const [{ id, title, part, hidden, points }] = same;
    const count = (verdict: CheckResult['verdict']) => same.filter((one) => one.verdict === verdict).length;
    return {
      lab: lab.id,
      id,
      title,
      part,
      hidden,
      points,
      passed: count('pass'),
      failed: count('fail'),
      inconclusive: count('inconclusive'),
      notRun: count('not-run'),
    };
  });
}

/** The checks of a lab, ordered by the share of submissions that pass them. */
export function hardestChecks(lab: LabEntry): readonly (CheckStatistics & { readonly of: number })[] {
  return checkStatistics(lab)
    .map((check) => ({ ...check, of: check.passed + check.failed + check.inconclusive + check.notRun }))
    .sort((a, b) => a.passed * b.of - b.passed * a.of || compare(a.id, b.id));
}

function compare(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
