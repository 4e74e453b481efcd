import { Temporal } from 'temporal-polyfill';

/** A deadline in local time. */
export interface Deadline {
  /** Such as `2020-03-19T23:59`. Submissions within this minute are on time. */
  readonly local: string;
  /** IANA name, such as `Europe/Oslo`. */
  readonly timeZone: string;
}

/** A cache: all students have the same few deadlines, and Temporal is slow. */
const instants = new Map<string, Temporal.Instant>();
const MAX_INSTANTS = 10_000;
const DAY_MS = 86_400_000;

/**
 * The last instant at which a submission is at most `days` days late: the local time of the deadline that many calendar days
 * later, plus `graceMinutes`. A deadline of 23:59 ends at 23:59:59.999.
 */
export function lastInstant(deadline: Deadline, graceMinutes: number, days = 0): Temporal.Instant {
  const key = `${deadline.local} ${deadline.timeZone} ${graceMinutes} ${days}`;
  const known = instants.get(key);
  if (known !== undefined) return known;
  const local = Temporal.PlainDateTime.from(deadline.local).with({ second: 59, millisecond: 999 });
  const end = local
    .add({ days })
    .toZonedDateTime(deadline.timeZone)
    .toInstant()
    .add({ minutes: graceMinutes });
  if (instants.size === MAX_INSTANTS) instants.clear();
  instants.set(key, end);
  return end;
}

/**
 * How many days late `instant` is. Started days count as whole days. Days are calendar days in local time, so daylight saving
 * time needs no special rule.
 */
export function daysLate(
  deadline: Deadline,
  instant: Temporal.Instant | string,
  graceMinutes: number,
): number {
  const at = typeof instant === 'string' ? Temporal.Instant.from(instant) : instant;
  const endOfDay = (day: number) => lastInstant(deadline, graceMinutes, day);
  const isAfter = (day: number) => Temporal.Instant.compare(at, endOfDay(day)) > 0;
  if (!isAfter(0)) return 0;
  const elapsed = (at.epochMilliseconds - endOfDay(0).epochMilliseconds) / DAY_MS;
  // Local days have 23 to 25 hours, so this is at most one too low.
  let days = Math.max(1, Math.floor(elapsed) - 1);
  while (isAfter(days)) days++;
  return days;
}
