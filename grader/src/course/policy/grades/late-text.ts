import type { Course, DatedCourse } from '../course.ts';
import { dayCount } from '../dates.ts';
import { type LateRule, lateRuleOf } from '../late-rule.ts';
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
  return days === 0 && extension !== undefined ? 'after the extension' : laterThan(days);
}

function laterThan(days: number): string {
  return days === 0 ? 'after the deadline' : `more than ${dayCount(days)} late`;
}

function costText({ amount, unit }: NonNullable<LateRule['cost']>, score: string): string {
  const size = unit === 'percent' ? `${amount}%` : `${amount} ${amount === 1 ? 'point' : 'points'}`;
  return `takes ${size} off ${unit === 'lab-grade' ? 'the lab grade' : score}`;
}

function freeDaysText(days: number): string {
  return `${days} free slip ${days === 1 ? 'day' : 'days'}`;
}

/** Tells a student what submitting a lab late does. The days that they have left aren't known. */
export function lateNotice({ freeDays, cost, fails, maxLateDays, counts }: LateRule): string[] {
  const effects = [
    ...(fails === 'always' ? ['fails this lab'] : []),
    ...(cost === undefined ? [] : [costText(cost, "this lab's score")]),
  ];
  const free = `the term's ${freeDaysText(freeDays)}`;
  const day = `${fails === 'always' ? 'Any' : 'Each'} ${freeDays === 0 ? 'late day' : `day beyond ${free}`}`;
  const harmless = `Late days don't lower this lab's score${freeDays === 0 ? '' : `, but they use ${free}`}.`;
  return [
    effects.length === 0 ? harmless : `${day} ${effects.join(' and ')}.`,
    ...(fails === 'reduced' ? ['The reduced score must pass.'] : []),
    ...(maxLateDays === undefined ? [] : [`New code that comes ${laterThan(maxLateDays)} is ignored.`]),
    ...(counts === 'best' ? ['Your best submission counts.'] : []),
    ...(counts === 'last' && fails !== 'never' ? ['A late push replaces an earlier one that passed.'] : []),
  ];
}

/** The course's rules about late work. Each sentence has the path of its setting in course.json. */
export function lateSentences(course: Course): { readonly path: string; readonly text: string }[] {
  const { free, maxLateDays } = course.slipDays;
  const [points, passFail] = ['points', 'pass-fail'].map((kind) => {
    const lab = course.labs.find(({ grading }) => grading === kind);
    return lab && lateRuleOf(course, lab.id);
  });
  const cost = points?.cost ?? passFail?.cost;
  const day = extraDayName(course);
  const passFailTexts = {
    always: `Any ${day} fails a pass/fail lab.`,
    reduced: 'In a pass/fail lab, the reduced score must pass.',
    never: cost !== undefined && passFail?.cost === undefined && 'A pass/fail lab loses no points.',
  };
  const charges = {
    'slipDays.free': free > 0 && `${freeDaysText(free)} for the whole term, used in the order of the labs.`,
    [`slipDays.${cost?.unit === 'percent' ? 'percent' : 'points'}PerExtraDay`]:
      cost === undefined
        ? passFail?.fails !== 'always' && 'Late days cost no points.'
        : `Each ${day} ${costText(cost, 'the score of the late lab')}.`,
    'slipDays.passing': points?.fails === 'reduced' && 'In a lab with points, the reduced score must pass.',
    'slipDays.passFail': passFail !== undefined && passFailTexts[passFail.fails],
  };
  return Object.entries({
    ...(maxLateDays === 0 ? {} : charges),
    'slipDays.maxLateDays':
      maxLateDays !== undefined && `New code that comes ${laterThan(maxLateDays)} is ignored.`,
    counts: course.counts === 'best' && 'The best submission counts.',
  }).flatMap(([path, text]) => (text ? [{ path, text }] : []));
}
