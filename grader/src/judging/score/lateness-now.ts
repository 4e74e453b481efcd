import { Temporal } from 'temporal-polyfill';
import type { Course } from '../../course/policy/course.ts';
import { lateRuleOf } from '../../course/policy/late-rule.ts';
import { daysLate, deadlineAt, lastInstant } from '../../course/policy/lateness.ts';
import type { Result } from '../result/schema.ts';

/** How late a submission would be at `now`, without extensions. Empty if the deadline is not known. */
export function latenessNow(
  course: Course,
  lab: string,
  now: Temporal.Instant = Temporal.Now.instant(),
): Pick<Result, 'lateness'> {
  const deadline = course.labs.find(({ id }) => id === lab)?.deadline;
  if (deadline === undefined) return {};
  const { timeZone, lastDay } = course;
  const rule = lateRuleOf(course, lab);
  const days = daysLate(deadlineAt(course, deadline), now);
  const lastLateDay =
    rule?.maxLateDays === undefined
      ? undefined
      : Temporal.PlainDateTime.from(deadline)
          .add({ days: rule.maxLateDays })
          .toString({ smallestUnit: 'minute' });
  // Not `dueDatesOf`, because a student's course need not have all dates.
  const [end] = [lastDay, lastLateDay].filter((local) => local !== undefined).sort();
  const isClosed =
    end !== undefined && Temporal.Instant.compare(now, lastInstant(deadlineAt(course, end))) > 0;
  return {
    lateness: {
      deadline,
      timeZone,
      at: now.toString({ smallestUnit: 'second' }),
      days,
      ...(isClosed ? { closedSince: end } : {}),
      ...(days > 0 && rule !== undefined ? { rule } : {}),
    },
  };
}
