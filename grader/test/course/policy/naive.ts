/**
 * A second implementation of the grading rules, to compare the grader with: as simple as possible, without shared code,
 * fractions or a date library. It reads the settings as teachers write them, so it has its own defaults.
 */

export interface NaiveLab {
  readonly id: string;
  readonly deadline: string;
  readonly grading: string;
  readonly weight?: number | undefined;
  readonly passAt?: number | undefined;
}

export interface NaiveCourse {
  readonly timeZone: string;
  readonly labs: readonly NaiveLab[];
  readonly lastDay: string;
  readonly passAbove?: number | undefined;
  readonly passAt?: number | undefined;
  readonly slipDays: {
    readonly free: number;
    readonly pointsPerExtraDay?: number | undefined;
    readonly percentPerExtraDay?: number | undefined;
    readonly mode?: string | undefined;
    readonly maxLateDays?: number | undefined;
    readonly passing?: string | undefined;
    readonly passFail?: string | undefined;
  };
  readonly counts?: string | undefined;
  readonly approval?:
    | { attempts: number; retriesPerTerm?: number | undefined; labs?: readonly string[] | undefined }
    | undefined;
  readonly finalGrade?: Readonly<Record<string, number | { share: number; passAt: number }>> | undefined;
  readonly letters?: Readonly<Record<string, number>> | undefined;
}

/** The points after adjustments and the limit, and the days that are charged. */
interface Version {
  readonly points: number;
  readonly days: number;
}
type NaiveWork = Version | 'exempt' | 'nothing';

export interface Attempt {
  readonly lab: string;
  readonly isApproved: boolean;
}

interface History {
  readonly exempt?: boolean;
  /** Sorted by time, which is in UTC. */
  readonly submissions: readonly { readonly at: string; readonly points: number }[];
  readonly extensions?: readonly string[];
  readonly forgivenDays?: number;
}

/** All scores in the tests are whole in this unit, so sums are exact. */
const UNITS = 10_000;
const inUnits = (points: number) => Math.round(points * UNITS);
export const sum = (numbers: readonly number[]) => numbers.reduce((a, b) => a + b, 0);

const clocks = new Map<string, Intl.DateTimeFormat>();

/** The local time in a time zone, such as `2020-03-29T23:59`. */
function wallClock(instant: string, timeZone: string): string {
  const clock =
    clocks.get(timeZone) ??
    new Intl.DateTimeFormat('sv-SE', { timeZone, dateStyle: 'short', timeStyle: 'short' });
  clocks.set(timeZone, clock);
  return clock.format(new Date(instant)).replace(' ', 'T');
}

function nextDay(local: string): string {
  const date = new Date(`${local.slice(0, 10)}T00:00:00Z`);
  date.setUTCDate(date.getUTCDate() + 1);
  return date.toISOString().slice(0, 10) + local.slice(10);
}

export function roundDown(points: number): string {
  return (Math.floor(points * 100 + 1e-9) / 100).toFixed(2);
}

/** All ways to take one option from each list. */
export function combinations<T>(lists: readonly (readonly T[])[]): T[][] {
  return lists.reduce<T[][]>(
    (chosen, list) => chosen.flatMap((some) => list.map((one) => [...some, one])),
    [[]],
  );
}

export function naivePasses(course: NaiveCourse, points: number, passAt = course.passAt): boolean {
  return passAt === undefined ? points > Number(course.passAbove) : points >= passAt;
}

/** The score of one lab, and whether it passes, apart from approval. */
export function naiveLine(course: NaiveCourse, lab: NaiveLab, version: Version, freeLeft: number) {
  const { mode, pointsPerExtraDay = 0, percentPerExtraDay = 0, passFail, passing } = course.slipDays;
  const { points } = version;
  const days = lab.grading === 'practice' ? 0 : version.days;
  const extra = Math.max(0, days - freeLeft);
  const hasPoints = lab.grading === 'points';
  const isReduced = mode !== 'lab-grade' && (hasPoints || passFail === 'deduct');
  const cost = isReduced ? extra * (pointsPerExtraDay + (points * percentPerExtraDay) / 100) : 0;
  const score = Math.max(0, inUnits(points - cost)) / UNITS;
  const isAfter = !hasPoints || (passing ? passing === 'after-deduction' : percentPerExtraDay > 0);
  const isOutOfDays = !hasPoints && passFail === 'fail' && extra > 0;
  const passed = !isOutOfDays && naivePasses(course, isAfter ? score : points, lab.passAt);
  return { points, days, extra, score, passed, isOutOfDays, freeLeft: Math.max(0, freeLeft - days) };
}

/** The best of the accepted versions, which are in the order of their first push. */
export function naiveBest<T extends Version>(
  course: NaiveCourse,
  lab: NaiveLab,
  versions: readonly T[],
  freeLeft: number,
  weights: number,
): T | undefined {
  const { mode, pointsPerExtraDay = 0 } = course.slipDays;
  const dayCost = mode === 'lab-grade' ? pointsPerExtraDay * weights : 0;
  let left = versions.map((version) => ({ version, ...naiveLine(course, lab, version, freeLeft) }));
  const keepHighest = (measure: (one: (typeof left)[number]) => number) => {
    const highest = Math.max(...left.map(measure));
    left = left.filter((one) => measure(one) === highest);
  };
  keepHighest(({ passed }) => Number(passed));
  if (lab.grading === 'points')
    keepHighest(({ score, extra }) => inUnits(score * Number(lab.weight) - extra * dayCost));
  keepHighest(({ days }) => -days);
  keepHighest(({ points }) => points);
  return left.at(-1)?.version;
}

/** The state of each lab that needs approval. */
export function naiveApprovals(
  course: NaiveCourse,
  rows: readonly Attempt[],
  exempt: readonly string[] = [],
) {
  const { attempts = 0, retriesPerTerm = Infinity, labs } = course.approval ?? { labs: [] };
  const needed = labs ?? course.labs.filter(({ grading }) => grading !== 'practice').map(({ id }) => id);
  const taken: Attempt[] = [];
  const stateOf = (lab: string) => {
    if (!needed.some((id) => id === lab) || exempt.includes(lab)) return undefined;
    const own = taken.filter((one) => one.lab === lab);
    if (own.some(({ isApproved }) => isApproved)) return 'approved';
    const retries = taken.length - new Set(taken.map((one) => one.lab)).size;
    return own.length === 0 || (own.length < attempts && retries < retriesPerTerm) ? 'waiting' : 'rejected';
  };
  for (const row of rows) if (stateOf(row.lab) === 'waiting') taken.push(row);
  return stateOf;
}

/** The lab grade from points and days late of each lab. It is undefined without a lab that has points. */
export function naiveGrade(course: NaiveCourse, labs: readonly NaiveWork[]) {
  const { free, pointsPerExtraDay = 0, mode } = course.slipDays;
  let [weights, total, extra, freeLeft, allPassed] = [0, 0, 0, free, true];
  const lines = course.labs.map((lab, index) => {
    const work = labs[index] ?? 'nothing';
    if (work === 'exempt') return undefined;
    const line = naiveLine(course, lab, work === 'nothing' ? { days: 0, points: 0 } : work, freeLeft);
    freeLeft = line.freeLeft;
    extra += line.extra;
    if (!line.passed && lab.grading !== 'practice') allPassed = false;
    weights += lab.weight ?? 0;
    total += (lab.weight ?? 0) * inUnits(line.score);
    return line;
  });
  if (mode === 'lab-grade') total = Math.max(0, total - inUnits(pointsPerExtraDay) * extra * weights);
  const points = weights === 0 ? undefined : total / (weights * UNITS);
  const withoutGrade = course.labs.some(({ grading }) => grading === 'points') ? undefined : true;
  const passed = allPassed && (points === undefined ? withoutGrade : naivePasses(course, points));
  return { points, grade: points === undefined ? undefined : roundDown(points), passed, extra, lines };
}

/** Whether the lab part is passed. Undefined while that is open. */
export function naiveLabPart(passed: boolean | undefined, approvals: readonly (string | undefined)[]) {
  if (passed === false || approvals.includes('rejected')) return false;
  return approvals.includes('waiting') ? undefined : passed;
}

/** The final grade of a student with points for `labs` and all other parts. */
export function naiveFinal(course: NaiveCourse, isLabPartPassed: boolean, marks: Record<string, number>) {
  let [total, passed] = [0, isLabPartPassed];
  for (const [name, part] of Object.entries(course.finalGrade ?? { labs: 100 })) {
    const { share, passAt } = typeof part === 'number' ? { share: part, passAt: undefined } : part;
    total += (share * Number(marks[name])) / 100;
    if (name !== 'labs' && share > 0 && !naivePasses(course, Number(marks[name]), passAt)) passed = false;
  }
  const letters = Object.entries(course.letters ?? {}).sort((a, b) => b[1] - a[1]);
  const [letter, least] = letters.find(([, least]) => least <= (passed ? total + 1e-9 : 0)) ?? [];
  return { final: roundDown(total), passed: passed && least !== 0, letter };
}

/** The days that are charged for a push, or undefined if it comes too late to count. */
export function naiveDays(
  course: NaiveCourse,
  lab: NaiveLab,
  instant: string,
  { extensions = [], forgivenDays = 0 }: Pick<History, 'extensions' | 'forgivenDays'>,
): number | undefined {
  const due = extensions.reduce((a, b) => (a > b ? a : b), lab.deadline);
  const at = wallClock(instant, course.timeZone);
  if (at > due && at > course.lastDay) return undefined;
  if (lab.grading === 'practice') return 0;
  let days = -forgivenDays;
  for (let end = due; at > end; end = nextDay(end)) days++;
  return days > (course.slipDays.maxLateDays ?? Infinity) ? undefined : Math.max(0, days);
}

/** The lab grade, and the submission that counts in each lab. */
export function naiveTerm(course: NaiveCourse, histories: readonly History[]) {
  const weights = sum(course.labs.map(({ weight = 0 }, index) => (histories[index]?.exempt ? 0 : weight)));
  let freeLeft = course.slipDays.free;
  const counted = course.labs.map((lab, index) => {
    const history = histories[index] ?? { submissions: [] };
    if (history.exempt) return 'exempt';
    const accepted = history.submissions.flatMap((one) => {
      const days = naiveDays(course, lab, one.at, history);
      return days === undefined ? [] : [{ ...one, days }];
    });
    const one =
      course.counts === 'best' ? naiveBest(course, lab, accepted, freeLeft, weights) : accepted.at(-1);
    freeLeft = Math.max(0, freeLeft - (one?.days ?? 0));
    return one ?? 'nothing';
  });
  return { ...naiveGrade(course, counted), counted };
}
