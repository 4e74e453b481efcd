import { Temporal } from 'temporal-polyfill';
import type { Course } from '../../course/policy/course.ts';
import { lateRuleOf } from '../../course/policy/late-rule.ts';
import { daysLate, deadlineAt, lastInstant } from '../../course/policy/lateness.ts';
import { timesIn } from '../../course/policy/sections.ts';
import type { Result } from '../result/schema.ts';

type Lateness = NonNullable<Result['lateness']>;

/** How late a submission would be at `now`, without extensions. Empty if the deadline is not known. */
export function latenessNow(
  course: Course,
  lab: string,
  now: Temporal.Instant = Temporal.Now.instant(),
): Pick<Result, 'lateness'> {
  const rule = lateRuleOf(course, lab);
  const times = timesIn(course.labs.find(({ id }) => id === lab)?.deadline);
  const all = times
    .flatMap(({ section, time }) =>
      time === undefined ? [] : { section, ...latenessAt(course, time, rule?.maxLateDays, now) },
    )
    .sort((a, b) => Date.parse(`${a.deadline}Z`) - Date.parse(`${b.deadline}Z`));
  const last = all.at(-1);
  if (last === undefined) return {};
  const { section: _, deadline, ...lateness } = last;
  const sections = all.flatMap(({ section, ...own }) => (section === undefined ? [] : { section, ...own }));
  return {
    lateness: {
      deadline,
      timeZone: course.timeZone,
      at: now.toString({ smallestUnit: 'second' }),
      ...lateness,
      ...(all.some(({ days }) => days > 0) && rule !== undefined ? { rule } : {}),
      ...(sections.length > 0 ? { sections } : {}),
    },
  };
}

/** Not `dueDatesOf`, because a student's course need not have all dates, and doesn't know her section. */
function latenessAt(
  course: Course,
  deadline: string,
  maxLateDays: number | undefined,
  now: Temporal.Instant,
): Pick<Lateness, 'deadline' | 'days' | 'closedSince'> {
  const lastLateDay =
    maxLateDays === undefined
      ? undefined
      : Temporal.PlainDateTime.from(deadline).add({ days: maxLateDays }).toString({ smallestUnit: 'minute' });
  const [end] = [course.lastDay, lastLateDay].filter((local) => local !== undefined).sort();
  const isClosed =
    end !== undefined && Temporal.Instant.compare(now, lastInstant(deadlineAt(course, end))) > 0;
  return {
    deadline,
    days: daysLate(deadlineAt(course, deadline), now),
    ...(isClosed ? { closedSince: end } : {}),
  };
}
