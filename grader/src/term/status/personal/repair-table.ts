/** What a repair costs and which points it needs: one row for each day, unless the next day is the same. */

import type { DatedCourse } from '../../../course/policy/course.ts';
import { localTime } from '../../../course/policy/dates.ts';
import type { StudentRecord } from '../../../course/policy/grades/assessment.ts';
import { attemptsOf } from '../../../course/policy/grades/grades.ts';
import { byLabNumber, labName } from '../../../course/policy/lab-id.ts';
import { Rational } from '../../../course/policy/rational.ts';
import { neededPoints } from '../../../course/policy/what-if/needed-points.ts';
import type { Offer, Repair } from '../../../course/policy/what-if/repairs.ts';
import { formatCount } from '../../../plain-text.ts';

const LIST = new Intl.ListFormat('en-GB');

/** `Tue 27 January 23:59`. */
export function shortTime({ timeZone }: DatedCourse, at: Repair['by'] | string): string {
  return localTime(at, timeZone).replace(/ \d{4}/, '');
}

export function pointsText(points: Rational): string {
  return `${points.toDecimal()} ${points.equals(Rational.of(1)) ? 'point' : 'points'}`;
}

/** Paragraphs of Markdown, for the student's page and for `slip`: the table, what it assumes, and what holds after its last row. */
export function explainedTable(
  course: DatedCourse,
  record: StudentRecord,
  lab: string,
  { repairs, rivals }: Offer,
  verb: string,
): string[] {
  const last = repairs.at(-1);
  if (last === undefined) return [];
  const all = failedLabs(lab, rivals);
  const end = shortTime(course, last.by);
  const { windows } = attemptsOf(course, record, lab);
  return [
    repairTable(course, record, lab, repairs, verb),
    ...assumptions(last, all),
    windows.every((window) => window.end.epochMilliseconds <= last.by.epochMilliseconds)
      ? `After ${end}, no new code is accepted.`
      : `After ${end}, ${all ? `repairing ${all}` : 'a repair'} costs so much that you can't pass the labs, even with full points. Talk to us before then.`,
  ];
}

/** Replaces the table if all repairs are past, or if there never was one. */
export function whyNoRepair(course: DatedCourse, lab: string, { repairs, rivals }: Offer): string {
  const [missed, all] = [repairs.at(-1), failedLabs(lab, rivals)];
  if (missed)
    return `The time for ${all ? `repairing ${all}` : 'a repair'} is over: work after ${shortTime(course, missed.by)} is too late to pass.`;
  if (course.slipDays.maxLateDays === 0) return "Late work isn't accepted.";
  return `Later work${all ? ` in ${all}` : ''} would cost so much that you can no longer pass the labs with it.`;
}

/** Names the labs that the student has to repair, if there are several. */
function failedLabs(lab: string, rivals: readonly string[]): string | undefined {
  return rivals.length > 0 ? namesOf([lab, ...rivals]) : undefined;
}

function assumptions({ openLabs }: Repair, all: string | undefined): string[] {
  const texts: string[] = [];
  if (openLabs.length > 0)
    texts.push(
      `"Other labs" means ${openLabs.length > 1 ? 'each of ' : ''}${namesOf(openLabs)}. The table assumes that you get those points too, and use no further late days.`,
    );
  if (all)
    texts.push(
      `${all} share your late days. The first cost holds if you repair this lab first. The points and the total assume that you repair them on the same day.`,
    );
  return texts;
}

function namesOf(labs: readonly string[]): string {
  return LIST.format(labs.toSorted(byLabNumber).map((lab) => labName(lab)));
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
    ...(slipDays > 0 ? [all + formatCount(slipDays, 'slip day')] : []),
    ...loss('lab grade', gradeCost),
    ...[...scoreCosts].flatMap(([lab, cost]) => loss(`score in ${labName(lab)}`, cost)),
  ];
  const cost = parts.join(' and ') || 'nothing';
  if (resit === undefined) return cost;
  const cap = resit.cap === undefined ? '' : `, for at most ${formatCount(resit.cap, 'point')}`;
  return `${cost}, in the resit after ${shortTime(course, resit.from)}${cap}`;
}
