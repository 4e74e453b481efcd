import { counted } from '../../plain-text.ts';
import type { Course } from '../policy/course.ts';
import { hasGradedLabs } from '../policy/grades/lab-grade.ts';

/** What happens to late work, in sentences for students. */
export function latenessRules(course: Course): string[] {
  const { free, graceMinutes, maxLateDays } = course.slipDays;
  const labs = course.labs.filter(({ grading }) => grading !== 'practice');
  if (labs.length === 0) return [];
  const grace =
    graceMinutes > 0
      ? [`A submission up to ${counted(graceMinutes, 'minute')} after the deadline is still on time.`]
      : [];
  const extension = 'If staff give you an extension, it replaces your deadline.';
  if (maxLateDays === 0) return [...grace, 'Late submissions are ignored.', extension];

  const rules = [...grace, 'Each started day after the deadline is a late day, weekends included.'];
  if (labs.some(({ work }) => work === 'group')) rules.push("A group's late days count for each member.");
  if (free > 0)
    rules.push(
      `You have ${counted(free, 'slip day')} for the whole term. A slip day makes one late day free. They are used in the order of the labs, and any further late day is an extra day.`,
    );
  const day = free > 0 ? 'extra day' : 'late day';
  rules.push(...costRules(course, day));
  if (labs.some(({ grading }) => grading === 'pass-fail')) rules.push(passFailRule(course, day));
  if (maxLateDays !== undefined)
    rules.push(
      `A submission that is more than ${counted(maxLateDays, 'day')} late is ignored${free > 0 ? ', even if you have slip days left' : ''}.`,
    );
  return [...rules, extension];
}

/** Undefined if a day costs nothing. */
function costOfDay({
  slipDays: { percentPerExtraDay, pointsPerExtraDay, mode },
}: Course): string | undefined {
  if (percentPerExtraDay) return `${percentPerExtraDay}% of the score that you would have had on time`;
  if (pointsPerExtraDay === 0) return undefined;
  const points = `${pointsPerExtraDay} ${pointsPerExtraDay === 1 ? 'point' : 'points'}`;
  return `${points} of ${mode === 'lab-grade' ? 'your lab grade' : "that lab's score"}`;
}

function costRules(course: Course, day: string): string[] {
  if (!hasGradedLabs(course)) return [];
  const cost = costOfDay(course);
  if (cost === undefined) return [`In a lab with a weight, ${day}s cost nothing.`];
  if (course.slipDays.mode === 'lab-grade') return [`Each ${day} costs ${cost}.`];
  const when = course.slipDays.passing === 'after-deduction' ? 'after' : 'before';
  return [
    `In a lab with a weight, each ${day} costs ${cost}. The score ${when} this deduction decides whether you pass the lab.`,
  ];
}

function passFailRule(course: Course, day: string): string {
  const { passFail, mode } = course.slipDays;
  const cost = costOfDay(course);
  if (passFail === 'fail') return `With even one ${day} in a pass/fail lab, you don't pass that lab.`;
  if (passFail === 'deduct' && cost !== undefined)
    return `In a pass/fail lab, each ${day} costs ${cost}. The score after this deduction decides whether you pass the lab.`;
  return cost !== undefined && mode === 'lab-grade' && hasGradedLabs(course)
    ? `In a pass/fail lab, ${day}s cost the same, but don't change whether you pass that lab.`
    : `In a pass/fail lab, ${day}s cost nothing.`;
}
