import type { Course, DatedCourse } from '../course.ts';
import { dayCount } from '../dates.ts';
import { daysLate, deadlineAt, lastInstant } from '../lateness.ts';
import type { LabAssessment } from './grades.ts';

/** The name of a day that isn't free. */
export function extraDayName({ slipDays }: Course): string {
  return slipDays.free === 0 ? 'late day' : 'extra day';
}

/** Why a push after a student's cutoff is ignored, such as `more than 3 days late`. */
export function tooLateText(
  course: DatedCourse,
  { deadline, cutoff, extension }: LabAssessment['dueDates'],
): string {
  if (cutoff.equals(lastInstant(deadlineAt(course, course.lastDay)))) return 'after the last day';
  const days = daysLate(deadline, cutoff);
  if (days > 0) return `more than ${dayCount(days)} late`;
  return extension === undefined ? 'after the deadline' : 'after the extension';
}
