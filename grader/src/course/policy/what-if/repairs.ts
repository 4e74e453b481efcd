/** What a further push would cost. Each answer comes from grading the term with that push in it. */

import { Temporal } from 'temporal-polyfill';
import type { Course, DatedCourse } from '../course.ts';
import type { StudentRecord } from '../grades/assessment.ts';
import { attemptsOf, labResultsOf } from '../grades/grades.ts';
import { chargedDays, gradeLabs, type LabGrade, type LabLine, type Work } from '../grades/lab-grade.ts';
import { daysLate, lastInstant } from '../lateness.ts';
import { Rational } from '../rational.ts';
import type { Resit } from '../resits.ts';
import { distinctSubmissions, isBy, lastPushed, type Submission } from '../submissions.ts';
import { timeCache } from '../time-cache.ts';
import { firstAttempt } from '../windows.ts';
import { submissionsIn, withWork } from './edits.ts';

export const FULL = 100;
const cached = timeCache<readonly Submission[]>();

/** A push with full points that passes its lab, and with which the labs can be passed. */
export interface Repair {
  readonly by: Temporal.Instant;
  readonly resit: Resit | undefined;
  /** Free days, besides those that are used already. */
  readonly slipDays: number;
  /** Likewise, points off the lab grade. */
  readonly gradeCost: Rational;
  /** By lab, in the course's unit: all that comes off this push, and what other labs lose with their free days. */
  readonly scoreCosts: ReadonlyMap<string, Rational>;
  /** The total if the other failed labs are repaired at the same time. */
  readonly together?: Repair;
  /** The other labs that have a weight, and no passing score yet. */
  readonly openLabs: readonly string[];
  /** The lab grade after all repairs, with full points in each lab that isn't passed yet. */
  readonly outcome: LabGrade;
}

export function costsPoints(repair: Repair): boolean {
  const { resit, gradeCost, scoreCosts } = repair.together ?? repair;
  return (
    resit?.cap !== undefined ||
    [gradeCost, ...scoreCosts.values()].some((cost) => cost.exceeds(Rational.ZERO))
  );
}

/** New code with these points. It is later than any real push of the same time. */
export function supposedPush(at: string, points: number, writtenAt?: string): readonly Submission[] {
  const id = `supposed ${at} ${points}`;
  return distinctSubmissions([
    { commit: id, files: id, at, writtenAt, timeSource: 'push', sequence: Number.MAX_SAFE_INTEGER, points },
  ]);
}

/** The lab grade if each lab that isn't settled gets full points, without further late days. */
function atBest(
  course: Course,
  { labs }: LabGrade,
  isSettled: (line: LabLine) => boolean = ({ passed }) => passed,
): LabGrade {
  const full = (work: Work): Work => ({
    ...work,
    kind: 'handed-in',
    score: Rational.of(FULL),
    days: chargedDays(work),
  });
  return gradeLabs(course, new Map(labs.map((one) => [one.lab, isSettled(one) ? one.work : full(one.work)])));
}

/** Whether late days alone fail the labs, even with full points in those that aren't passed yet. */
export function isLostToDays(course: Course, grade: LabGrade): boolean {
  if (grade.extraDays === 0) return false;
  const best = atBest(course, grade);
  const punctual = new Map(best.labs.map(({ lab, work }) => [lab, { ...work, days: 0 }]));
  return best.passed === false && gradeLabs(course, punctual).passed !== false;
}

export function freeDaysUsed({ labs }: LabGrade): number {
  return labs.reduce((days, { ledger }) => days + ledger.free, 0);
}

/** Those of the `failed` labs whose late days grow along with those of `lab`. A resit has none. */
function rivalsOf(
  course: DatedCourse,
  record: StudentRecord,
  lab: string,
  failed: readonly string[],
): string[] {
  const due = lastInstant(attemptsOf(course, record, lab).dueDates.deadline);
  return failed.filter((other) => {
    const { dueDates, resits } = attemptsOf(course, record, other);
    return other !== lab && resits.length === 0 && !isBy(dueDates.cutoff.toString(), due);
  });
}

/** `grade` with the late days that `labs` have at a time, or when they close. */
function delayed(
  course: DatedCourse,
  record: StudentRecord,
  grade: LabGrade,
  labs: readonly string[],
  by: string,
): LabGrade {
  const later = ({ lab, work }: LabLine): Work => {
    if (!labs.includes(lab) || work.kind !== 'handed-in') return work;
    const { dueDates, adjustment } = attemptsOf(course, record, lab);
    const at = isBy(by, dueDates.cutoff) ? by : dueDates.cutoff.toString();
    const days = daysLate(dueDates.deadline, at) - adjustment.forgivenDays;
    return { ...work, days: Math.max(work.days, days) };
  };
  return gradeLabs(course, new Map(grade.labs.map((line) => [line.lab, later(line)])));
}

/** Returns a function that tries a push at a time. Staff are asked about better work, so an earlier choice doesn't stop it. */
export function repairAt(
  course: DatedCourse,
  record: StudentRecord,
  lab: string,
  rivals: readonly string[] = [],
): (by: Temporal.Instant) => Repair | undefined {
  const { grade: current } = labResultsOf(course, record);
  const settled = current.labs.flatMap((line) => (line.passed || line.lab === lab ? line.lab : []));
  const before = atBest(course, current);
  const openLabs = before.labs.flatMap((line) =>
    line.weight && !settled.includes(line.lab) ? line.lab : [],
  );
  return (by) => {
    const pushed = cached(`${by.epochMilliseconds}`, () => supposedPush(by.toString(), FULL));
    const repaired = withWork(record, lab, [...submissionsIn(record, lab), ...pushed]);
    const { labs, grade } = labResultsOf(course, repaired);
    const own = labs.find((one) => one.counted.submission === pushed[0]);
    const after = atBest(course, grade, (line) => settled.includes(line.lab));
    if (!(own?.passed || own?.isWaiting) || after.passed === false) return undefined;
    const alone = { by, resit: own.resit, openLabs, outcome: after, ...costOf(course, lab, before, after) };
    if (rivals.length === 0 || own.resit) return alone;
    const all = delayed(course, record, after, rivals, by.toString());
    if (all.passed === false) return undefined;
    return {
      ...alone,
      outcome: all,
      together: { ...alone, outcome: all, ...costOf(course, lab, before, all) },
    };
  };
}

function costOf(
  course: Course,
  lab: string,
  before: LabGrade,
  after: LabGrade,
): Pick<Repair, 'slipDays' | 'gradeCost' | 'scoreCosts'> {
  const scoreCosts = after.labs.map((line, index): [string, Rational] => {
    const old = line.lab === lab ? undefined : before.labs[index];
    return [line.lab, lossOf(course, line).minus(old ? lossOf(course, old) : Rational.ZERO)];
  });
  return {
    slipDays: freeDaysUsed(after) - freeDaysUsed(before),
    gradeCost: after.grade === undefined ? Rational.ZERO : after.slipCost.minus(before.slipCost),
    scoreCosts: new Map(scoreCosts),
  };
}

function lossOf({ slipDays }: Course, { work, counted }: LabLine): Rational {
  if (work.kind === 'exempt' || counted === undefined || counted.equals(work.score)) return Rational.ZERO;
  const lost = work.score.minus(counted);
  return slipDays.percentPerExtraDay === undefined ? lost : lost.times(Rational.of(100)).over(work.score);
}

function hasSameCost(a: Repair, b: Repair): boolean {
  return (
    a.resit?.row === b.resit?.row &&
    (!a.together || !b.together || hasSameCost(a.together, b.together)) &&
    a.slipDays === b.slipDays &&
    a.gradeCost.equals(b.gradeCost) &&
    [...a.scoreCosts].every(([lab, cost]) => b.scoreCosts.get(lab)?.equals(cost))
  );
}

/** The repairs at the end of each late day since the last push, and of each attempt. The last one is the last chance. */
export function repairsOf(
  course: DatedCourse,
  record: StudentRecord,
  lab: string,
  rivals: readonly string[] = [],
): Repair[] {
  const { dueDates, windows } = attemptsOf(course, record, lab);
  const { deadline, cutoff } = dueDates;
  const tryAt = repairAt(course, record, lab, rivals);
  const last = lastPushed(submissionsIn(record, lab), firstAttempt(dueDates))?.push.at;
  // An extension can be granted after a failure, and then a repair is on time.
  const firstDay = dueDates.extension ? 0 : 1;
  const repairs = new Map<number, Repair>();
  const latest = tryAt(cutoff);
  // The late days of the other labs can end at other hours, and a repair may be possible only until then.
  const lastOfDay = (end: Temporal.Instant): Repair | undefined =>
    rivals
      .map((other) => attemptsOf(course, record, other).dueDates.deadline)
      .map((due) => lastInstant(due, Math.max(0, daysLate(due, end) - 1)))
      .filter((at) => isBy(at.toString(), cutoff) && daysLate(deadline, at) === daysLate(deadline, end))
      .sort(Temporal.Instant.compare)
      .flatMap((at) => tryAt(at) ?? [])
      .at(-1);
  for (let day = Math.max(firstDay, last ? daysLate(deadline, last) : 0); ; day++) {
    const end = lastInstant(deadline, day);
    const repair = end.epochMilliseconds < cutoff.epochMilliseconds && tryAt(end);
    if (!repair) {
      const last = lastOfDay(end);
      if (last) repairs.set(last.by.epochMilliseconds, last);
      break;
    }
    repairs.set(end.epochMilliseconds, repair);
    // Costs only grow, so the days in between have this one too.
    if (latest && hasSameCost(repair, latest)) break;
  }
  for (const { end, resit } of windows) {
    const isAhead = resit !== undefined || firstDay === 0 || !isBy(end.toString(), lastInstant(deadline));
    const repair = isAhead && tryAt(end);
    if (repair) repairs.set(end.epochMilliseconds, repair);
  }
  return [...repairs.values()].sort((a, b) => Temporal.Instant.compare(a.by, b.by));
}

/** The repairs of one lab, past ones included, and the other failed labs whose late days they allow for. */
export interface Offer {
  readonly repairs: readonly Repair[];
  readonly rivals: readonly string[];
}

/** The `failed` labs are repaired together with this one only once it is due. Until then, she can repair them first. */
export function offerFor(
  course: DatedCourse,
  record: StudentRecord,
  lab: string,
  failed: readonly string[],
  now: string,
): Offer {
  const isDue = !isBy(now, lastInstant(attemptsOf(course, record, lab).dueDates.deadline));
  const rivals = isDue ? rivalsOf(course, record, lab, failed) : [];
  return { rivals, repairs: repairsOf(course, record, lab, rivals) };
}
