/** What a repair costs and which points it needs: one row for each day, unless the next day is the same. */

import type { DatedCourse } from '../../../course/policy/course.ts';
import { localTime } from '../../../course/policy/dates.ts';
import type { StudentRecord } from '../../../course/policy/grades/assessment.ts';
import { labName } from '../../../course/policy/lab-id.ts';
import { Rational } from '../../../course/policy/rational.ts';
import { neededPoints } from '../../../course/policy/what-if/needed-points.ts';
import type { Repair } from '../../../course/policy/what-if/repairs.ts';
import { counted } from '../../../plain-text.ts';

/** `Tue 27 January 23:59`. */
export function shortTime({ timeZone }: DatedCourse, at: Repair['by'] | string): string {
  return localTime(at, timeZone).replace(/ \d{4}/, '');
}

export function pointsText(points: Rational): string {
  return `${points.toDecimal()} ${points.equals(Rational.of(1)) ? 'point' : 'points'}`;
}

export function repairTable(
  course: DatedCourse,
  record: StudentRecord,
  lab: string,
  repairs: readonly Repair[],
  verb: string,
): string {
  const hasOthers = repairs.some(({ openLabs }) => openLabs.length > 0);
  const hasTotal = repairs.some(({ together }) => together !== undefined);
  const header = [`if you ${verb} by`, 'it costs', 'points needed in this lab'];
  if (hasOthers) header.push('in other labs');
  if (hasTotal) header.push('all repairs together cost');
  const days = repairs.map((repair) => {
    const { own, others } = neededPoints(course, record, lab, repair);
    const cells = [costText(course, repair), `${own}`];
    if (hasOthers) cells.push(`${others}`);
    if (hasTotal) cells.push(repair.together ? costText(course, repair.together) : '');
    return { by: repair.by, cells: cells.join(' | ') };
  });
  const rows = days
    .filter(({ cells }, index) => cells !== days[index + 1]?.cells)
    .map(({ by, cells }) => [shortTime(course, by), cells]);
  return [header, header.map(() => '---'), ...rows].map((row) => `| ${row.join(' | ')} |`).join('\n');
}

function costText(course: DatedCourse, { slipDays, gradeCost, scoreCosts, resit }: Repair): string {
  const { free, percentPerExtraDay } = course.slipDays;
  const loss = (name: string, cost: Rational): string[] => {
    const size = percentPerExtraDay === undefined ? pointsText(cost) : `${cost.toDecimal()}%`;
    return cost.exceeds(Rational.ZERO) ? [`${size} of your ${name}`] : [];
  };
  const all = slipDays > 1 && slipDays === free ? 'all ' : '';
  const parts = [
    ...(slipDays > 0 ? [all + counted(slipDays, 'slip day')] : []),
    ...loss('lab grade', gradeCost),
    ...[...scoreCosts].flatMap(([lab, cost]) => loss(`score in ${labName(lab)}`, cost)),
  ];
  const cost = parts.join(' and ') || 'nothing';
  if (resit === undefined) return cost;
  const cap = resit.cap === undefined ? '' : `, for at most ${counted(resit.cap, 'point')}`;
  return `${cost}, in the resit after ${shortTime(course, resit.from)}${cap}`;
}
