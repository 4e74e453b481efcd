/** A favor never lowers what a submission is worth. But it can make another submission count, which may be worse or use slip days. */
import { type Adjustment, notRevoked } from './adjustments.ts';
import type { Grades, StudentRecord } from './assessment.ts';
import type { DatedCourse } from './course.ts';
import { gradesOf, scoreOf } from './grades.ts';
import { Rational } from './rational.ts';

/** An extension, a resit, added points, forgiven days or a lifted limit. */
export interface Favor {
  readonly lab: string | undefined;
  readonly kind: 'extension' | Adjustment['kind'];
  /** The same for this favor wherever its row is in the file. */
  readonly name: string;
  readonly source: string;
  readonly without: () => StudentRecord;
}

/** The favors that can change which submission counts. */
export function decisiveFavors(course: DatedCourse, record: StudentRecord): Favor[] {
  const isBest = course.counts === 'best';
  const hasMax = course.slipDays.maxLateDays !== undefined;
  const isDecisive = ({ kind, value }: Adjustment): boolean =>
    kind === 'resit' ||
    (kind === 'late-registration' && (isBest || hasMax || hasResit)) ||
    ((isBest || hasResit) && (kind === 'lift-limit' || (kind === 'points' && Number(value) > 0)));
  const hasResit = record.adjustments.some(({ kind }) => kind === 'resit');
  return [
    ...record.extensions
      .filter(({ until }) => isBest || hasMax || hasResit || until > course.lastDay)
      .map(({ lab, until, source }): Favor => {
        const extensions = record.extensions.filter((one) => one.lab !== lab || one.until !== until);
        return {
          lab,
          kind: 'extension',
          name: `${lab} ${until}`,
          source,
          without: () => ({ ...record, extensions }),
        };
      }),
    ...notRevoked(record.adjustments)
      .filter(isDecisive)
      .map(({ lab, kind, id, source }): Favor => {
        const adjustments = record.adjustments.filter((one) => one.id !== id);
        return { lab, kind, name: id, source, without: () => ({ ...record, adjustments }) };
      }),
  ];
}

/** The favors without which a student would be better off in `lab`, or through it in the lab grade. */
export function harmfulFavors(course: DatedCourse, record: StudentRecord, lab: string): Favor[] {
  // In its own lab, a resit counts only if it is better.
  const favors = decisiveFavors(course, record).filter((one) => one.kind !== 'resit' || one.lab !== lab);
  if (favors.length === 0) return [];
  const grades = gradesOf(course, record);
  return favors.filter(({ without }) => isWorseIn(lab, grades, gradesOf(course, without())));
}

function isWorseIn(lab: string, actual: Grades, other: Grades): boolean {
  const [now, then] = [actual, other].map(({ labs }) => labs.find((one) => one.lab === lab));
  if (now === undefined || then === undefined) return false;
  if (then.line.passed && !now.line.passed) return true;
  if (scoreOf(then)?.exceeds(scoreOf(now) ?? Rational.ZERO)) return true;
  return (
    now.line.ledger.extra > then.line.ledger.extra && unboundedGrade(other).exceeds(unboundedGrade(actual))
  );
}

/** The lab grade without its minimum of 0, at which all grades can be early in the term. */
export function unboundedGrade({ grade }: Grades): Rational {
  return (grade.mean ?? Rational.ZERO).minus(grade.slipCost);
}
