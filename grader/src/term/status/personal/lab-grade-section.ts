import type { Course } from '../../../course/policy/course.ts';
import { gradeLabs, isPractice, type LabGrade, type Work } from '../../../course/policy/grades/lab-grade.ts';
import { extraDayName } from '../../../course/policy/grades/late-text.ts';
import { labName } from '../../../course/policy/lab-id.ts';
import { markText, passMarkOf } from '../../../course/policy/pass-mark.ts';
import { Rational } from '../../../course/policy/rational.ts';
import { formatCount } from '../../../plain-text.ts';
import { pointsOf, type ReleasedScore } from '../../gradebook/gradebook.ts';

export function releasedGrade(
  course: Course,
  scores: ReadonlyMap<string, ReleasedScore | undefined>,
): LabGrade {
  return gradeLabs(
    course,
    new Map(course.labs.map(({ id }) => [id, releasedAsWork(course, scores.get(id))])),
  );
}

/** The lines of Markdown that derive a student's lab grade from the released scores, by lab. */
export function labGradeSection(course: Course, scores: ReadonlyMap<string, ReleasedScore>): string[] {
  const { labs, mean, extraDays, slipCost, grade } = releasedGrade(course, scores);
  const day = extraDayName(course);
  const cost = slipCost.equals(Rational.ZERO)
    ? undefined
    : `for ${formatCount(extraDays, day)}: ${slipCost.toFixed2()}`;
  if (mean === undefined || grade === undefined) {
    const isGradeToCome = course.labs.some(({ id, weight }) => weight !== undefined && !scores.has(id));
    return isGradeToCome && cost !== undefined ? ['', `Deduction from the lab grade so far, ${cost}`] : [];
  }
  const parts = labs.flatMap(({ lab, weight }) => {
    if (weight === undefined) return [];
    const { points = '0', deducted } = scores.get(lab) ?? {};
    const deduction = deducted === undefined ? '' : ` after a deduction of ${deducted} for ${day}s`;
    return `- ${labName(lab)} (weight ${weight.toDecimal()}): ${points}${deduction}`;
  });
  const missing = labs.flatMap(({ lab }) => (scores.has(lab) || isPractice(course, lab) ? [] : labName(lab)));
  return [
    '',
    `## Lab grade${missing.length === 0 ? '' : ' so far'}: ${grade.toFixed2()}`,
    '',
    ...parts,
    `- Weighted mean: ${mean.toFixed2()}`,
    ...(cost === undefined ? [] : [`- Deduction ${cost}`]),
    '',
    missing.length === 0
      ? 'It changes if a new score is released.'
      : `This leaves out the points and late days of labs that are not released yet: ${missing.join(', ')}.`,
    `You need a lab grade of ${markText(passMarkOf(course))}, and must also pass each required lab${course.oralExamRequired ? ' and the oral exam' : ''}. RULES.md lists all conditions for passing the course.`,
  ];
}

/** A lab without a release is left out like an exemption, so that it doesn't count as 0. */
function releasedAsWork({ slipDays }: Course, score: ReleasedScore | undefined): Work {
  if (score === undefined || score.exempt) return { kind: 'exempt' };
  // In mode `lab-score`, the released points already include the cost of the days.
  const days = slipDays.mode === 'lab-grade' ? (score.days ?? 0) : 0;
  return { kind: 'handed-in', score: pointsOf(score) ?? Rational.ZERO, days };
}
