import { inForce, type LabAdjustment, labAdjustment } from '../adjustments.ts';
import { approvalsOf } from '../approval.ts';
import type { DatedCourse } from '../course.ts';
import {
  daysLateOf,
  dueDatesOf,
  type Grades,
  gradesOf,
  type Picked,
  type StudentRecord,
  weightsOf,
  workOf,
} from '../grades/grades.ts';
import { chargedDays, labLine, slipCostOf, type Work } from '../grades/lab-grade.ts';
import { labNumber } from '../lab-id.ts';
import { ledgerLine } from '../ledger.ts';
import { passes, passMarkOf } from '../pass-mark.ts';
import { Rational } from '../rational.ts';
import { inRecordedOrder } from '../recorded-order.ts';
import { countedSubmission, type Submission } from '../submissions.ts';
import { firstAttempt } from '../windows.ts';

interface Option {
  readonly submission: Submission | undefined;
  readonly work: Work;
}

/** The best choice for the labs so far, among those with the same `days` and `allPassed`. */
interface Partial {
  readonly days: number;
  readonly allPassed: boolean;
  /** Weighted sum of points. In mode `lab-score`, extra days are already deducted. */
  readonly sum: Rational;
  readonly picked: readonly (readonly [string, Submission | undefined])[];
}

/**
 * Finds the submissions that would give a student the best result. The labs share the free slip days, so choosing the best
 * submission of each lab separately is not optimal. The best result passes the lab part, then has the highest lab grade,
 * then uses the fewest slip days. Choosing no submission for a lab is allowed. Submissions after the last day are not,
 * unless staff chose them.
 *
 * This is dynamic programming over the labs, in the order in which they use slip days. Of two partial choices with equal
 * `days` and `allPassed`, the one with the higher sum stays ahead, whatever follows.
 */
export function bestChoice(course: DatedCourse, record: StudentRecord): { picked: Picked; grades: Grades } {
  const { free } = course.slipDays;
  const adjustments = inForce(inRecordedOrder(record.adjustments, course.timeZone));
  const approvals = approvalsOf(course, adjustments, record.exemptions);
  const mayPass =
    [...approvals.values()].every(({ state }) => state !== 'rejected') &&
    !adjustments.some(({ lab, kind }) => lab === undefined && kind === 'oral-not-passed');
  let partials: readonly Partial[] = [{ days: 0, allPassed: mayPass, sum: Rational.ZERO, picked: [] }];
  for (const { id, weight, grading } of [...course.labs].sort((a, b) => labNumber(a.id) - labNumber(b.id))) {
    if (grading === 'practice') {
      const submission = gradesOf(course, record).labs.find(({ lab }) => lab === id)?.counted.submission;
      partials = partials.map((partial) => ({ ...partial, picked: [...partial.picked, [id, submission]] }));
      continue;
    }
    const next = new Map<string, Partial>();
    const adjustment = labAdjustment(adjustments, id);
    const options = optionsOf(course, record, id, adjustment);
    for (const partial of partials) {
      for (const { submission, work } of options) {
        const ledger = ledgerLine(id, chargedDays(work), Math.max(0, free - partial.days));
        const { passed, counted = Rational.ZERO } = labLine(course, id, work, ledger);
        const extended: Partial = {
          days: partial.days + ledger.days,
          allPassed: partial.allPassed && passed && !adjustment.oralNotPassed,
          sum: partial.sum.plus(counted.times(Rational.of(weight ?? 0))),
          picked: [...partial.picked, [id, submission]],
        };
        const key = `${extended.days} ${extended.allPassed}`;
        const other = next.get(key);
        if (other === undefined || extended.sum.exceeds(other.sum)) next.set(key, extended);
      }
    }
    partials = [...next.values()];
  }
  const weights = weightsOf(course, record);
  const hasGrade = !weights.equals(Rational.ZERO);
  const gradeOf = ({ days, sum }: Partial): Rational => {
    if (!hasGrade) return Rational.ZERO;
    return Rational.max(Rational.ZERO, sum.over(weights).minus(slipCostOf(course, Math.max(0, days - free))));
  };
  const ranked = partials.map((partial) => {
    const grade = gradeOf(partial);
    const isPassed = partial.allPassed && (!hasGrade || passes(grade, passMarkOf(course)));
    return { partial, grade, passes: Number(isPassed) };
  });
  const [best] = ranked.sort(
    (a, b) => b.passes - a.passes || b.grade.compare(a.grade) || a.partial.days - b.partial.days,
  );
  const picked: Picked = new Map(best?.partial.picked);
  return { picked, grades: gradesOf(course, record, picked) };
}

/**
 * The submissions that can count for a lab, and the option to submit nothing. Leaves out options that are no better than
 * another one in both days and points. Of equal options, the latest submission is kept.
 */
function optionsOf(
  course: DatedCourse,
  record: StudentRecord,
  lab: string,
  adjustment: LabAdjustment,
): readonly Option[] {
  // The better attempt counts anyway.
  const own =
    adjustment.isCarried || adjustment.rows.some(({ kind }) => kind === 'resit')
      ? gradesOf(course, record).labs.find((one) => one.lab === lab)
      : undefined;
  if (own !== undefined) return [{ submission: own.counted.submission, work: own.line.work }];
  const dueDates = dueDatesOf(course, lab, record.extensions, adjustment.forgivenDays);
  const { submissions = [], choice } = record.work.get(lab) ?? {};
  const counted = countedSubmission(submissions, firstAttempt(dueDates), choice?.commit);
  const exemption = record.exemptions.find((one) => one.lab === lab);
  const eligible = submissions.filter(
    (one) => one.at !== undefined && !counted.tooLate.includes(one) && !counted.undated.includes(one),
  );
  const options = [...[...eligible].reverse(), undefined].map((submission) => ({
    submission,
    work: workOf(
      exemption,
      adjustment,
      submission,
      submission === undefined ? 0 : daysLateOf(dueDates, submission),
    ),
  }));
  const scoreOf = (work: Work) => (work.kind === 'exempt' ? Rational.ZERO : work.score);
  return options.filter(
    ({ work }, index) =>
      !options.some((other, at) => {
        const days = chargedDays(other.work) - chargedDays(work);
        const score = scoreOf(other.work).compare(scoreOf(work));
        return days <= 0 && score >= 0 && (days < 0 || score > 0 || at < index);
      }),
  );
}
