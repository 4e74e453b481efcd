import { inForce, type LabAdjustment, labAdjustment } from './adjustments.ts';
import type { DatedCourse } from './course.ts';
import type { Work } from './lab-grade.ts';
import { labNumber } from './lab-id.ts';
import { Rational } from './rational.ts';
import {
  daysLateOf,
  dueDatesOf,
  type Picked,
  type Standing,
  type StudentRecord,
  standingOf,
  workOf,
} from './standing.ts';
import { countedSubmission, type Submission } from './submissions.ts';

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
export function bestChoice(
  course: DatedCourse,
  record: StudentRecord,
): { picked: Picked; standing: Standing } {
  const { free, mode, pointsPerExtraDay } = course.slipDays;
  const passAbove = Rational.of(course.passAbove);
  const perDay = Rational.of(pointsPerExtraDay);
  const adjustments = inForce(record.adjustments);
  const mayPass = !adjustments.some(({ lab, kind }) => lab === undefined && kind === 'oral-not-passed');
  let partials: readonly Partial[] = [{ days: 0, allPassed: mayPass, sum: Rational.ZERO, picked: [] }];
  for (const { id, weight, grading } of [...course.labs].sort((a, b) => labNumber(a.id) - labNumber(b.id))) {
    if (grading === 'practice') {
      const submission = standingOf(course, record).labs.find(({ lab }) => lab === id)?.counted.submission;
      partials = partials.map((partial) => ({ ...partial, picked: [...partial.picked, [id, submission]] }));
      continue;
    }
    const next = new Map<string, Partial>();
    const adjustment = labAdjustment(adjustments, id);
    const options = optionsOf(course, record, id, adjustment);
    for (const partial of partials) {
      for (const { submission, work } of options) {
        const days = partial.days + daysOf(work);
        const extra = Math.max(0, days - free) - Math.max(0, partial.days - free);
        const passed = work.kind === 'exempt' || work.score.exceeds(passAbove);
        const points = work.kind === 'exempt' || weight === undefined ? Rational.ZERO : work.score;
        const counted =
          mode === 'lab-score'
            ? Rational.max(Rational.ZERO, points.minus(perDay.times(Rational.of(extra))))
            : points;
        const extended: Partial = {
          days,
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
  const weights = Rational.sum(
    course.labs
      .filter(({ id }) => !record.exemptions.some(({ lab }) => lab === id))
      .map(({ weight }) => Rational.of(weight ?? 0)),
  );
  const hasGrade = !weights.equals(Rational.ZERO);
  const gradeOf = ({ days, sum }: Partial): Rational => {
    if (!hasGrade) return Rational.ZERO;
    const extra = mode === 'lab-grade' ? Math.max(0, days - free) : 0;
    return Rational.max(Rational.ZERO, sum.over(weights).minus(perDay.times(Rational.of(extra))));
  };
  const ranked = partials.map((partial) => {
    const grade = gradeOf(partial);
    const passes = partial.allPassed && (!hasGrade || grade.exceeds(passAbove));
    return { partial, grade, passes: Number(passes) };
  });
  const [best] = ranked.sort(
    (a, b) => b.passes - a.passes || b.grade.compare(a.grade) || a.partial.days - b.partial.days,
  );
  const picked: Picked = new Map(best?.partial.picked);
  return { picked, standing: standingOf(course, record, picked) };
}

function daysOf(work: Work): number {
  return work.kind === 'handed-in' ? work.days : 0;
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
  const dueDates = dueDatesOf(course, lab, record.extensions);
  const { submissions = [], choice } = record.work.get(lab) ?? {};
  const counted = countedSubmission(submissions, dueDates.cutoff, choice?.commit);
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
      submission === undefined ? 0 : daysLateOf(course, dueDates, submission),
    ),
  }));
  const scoreOf = (work: Work) => (work.kind === 'exempt' ? Rational.ZERO : work.score);
  return options.filter(
    ({ work }, index) =>
      !options.some((other, at) => {
        const days = daysOf(other.work) - daysOf(work);
        const score = scoreOf(other.work).compare(scoreOf(work));
        return days <= 0 && score >= 0 && (days < 0 || score > 0 || at < index);
      }),
  );
}
