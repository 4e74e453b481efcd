/** The cost of a repair on each day, in few rows. */

import type { DatedCourse } from '../../course/policy/course.ts';
import { localTime } from '../../course/policy/dates.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { Rational } from '../../course/policy/rational.ts';
import type { Repair } from '../../course/policy/what-if/repairs.ts';
import { counted } from '../../plain-text.ts';

const ONE_MORE = 'one more';

/** `Tue 27 January 23:59`. */
export function shortTime({ timeZone }: DatedCourse, at: Repair['by'] | string): string {
  return localTime(at, timeZone).replace(/ \d{4}/, '');
}

export function pointsText(points: Rational): string {
  return `${points.toDecimal()} ${points.equals(Rational.of(1)) ? 'point' : 'points'}`;
}

/** What `repair` costs in points, beyond what `earlier` does. */
function losses({ slipDays }: DatedCourse, repair: Repair, earlier?: Repair): string[] {
  const part = (name: string, cost: Rational, before: Rational = Rational.ZERO): string[] => {
    const more = cost.minus(before);
    const size = slipDays.percentPerExtraDay === undefined ? pointsText(more) : `${more.toDecimal()}%`;
    return more.exceeds(Rational.ZERO) ? [`${size} of your ${name}`] : [];
  };
  return [
    ...part('lab grade', repair.gradeCost, earlier?.gradeCost),
    ...[...repair.scoreCosts].flatMap(([lab, cost]) =>
      part(`score in ${labName(lab)}`, cost, earlier?.scoreCosts.get(lab)),
    ),
  ];
}

export function costsPoints(course: DatedCourse, repair: Repair): boolean {
  return repair.resit?.cap !== undefined || losses(course, repair).length > 0;
}

function costText(course: DatedCourse, repair: Repair): string {
  const { slipDays, resit } = repair;
  const all = slipDays > 1 && slipDays === course.slipDays.free ? 'all ' : '';
  const parts = [...(slipDays > 0 ? [all + counted(slipDays, 'slip day')] : []), ...losses(course, repair)];
  const cost = parts.join(' and ') || 'nothing';
  if (resit === undefined) return cost;
  const cap = resit.cap === undefined ? '' : `, for at most ${counted(resit.cap, 'point')}`;
  return `${cost}, in the resit after ${shortTime(course, resit.from)}${cap}`;
}

/** What one more day adds to the cost of `before`. Empty if it can't be put that way. */
function increase(course: DatedCourse, before: Repair | undefined, repair: Repair): string {
  if (before === undefined || before.resit || repair.resit) return '';
  if (repair.slipDays === before.slipDays) return losses(course, repair, before).join(' and ');
  const isOneMore = before.slipDays > 0 && repair.slipDays === before.slipDays + 1;
  return isOneMore && losses(course, repair).length === 0 ? ONE_MORE : '';
}

/** Days on which the cost stays the same or grows evenly share a row. */
export function repairTable(course: DatedCourse, repairs: readonly Repair[], verb: string): string {
  const days = repairs.map((repair, index) => ({
    by: repair.by,
    text: costText(course, repair),
    step: increase(course, repairs[index - 1], repair),
  }));
  const lastStep = days.at(-1)?.step;
  const daily = lastStep === ONE_MORE ? '' : lastStep;
  const listed = daily ? days.slice(0, days.findLastIndex(({ step }) => step !== daily) + 1) : days;
  const isImplied = listed.map(({ step }, index) => step !== '' && step === listed[index + 1]?.step);
  const rows = listed.flatMap(({ by, text }, index) => {
    const next = listed[index + 1];
    if (isImplied[index] || (text === next?.text && !isImplied[index - 1])) return [];
    const further = isImplied[index + 1] ? `, and ${next?.step} for each further day` : '';
    return `| ${shortTime(course, by)} | ${text}${further} |`;
  });
  return [
    `| if you ${verb} by | it costs |`,
    '| --- | --- |',
    ...rows,
    ...(daily ? [`| later | also ${daily} for each day |`] : []),
  ].join('\n');
}
