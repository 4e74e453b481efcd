/** The rules of docs/for-teachers/. This file must not use the tool's code. */
import {
  naiveApprovals,
  naiveBest,
  naiveFinal,
  naiveGrade,
  naiveLabPart,
  naiveLine,
  naivePasses,
  sum,
} from '../course/policy/naive.ts';
import {
  DAY,
  DUE,
  LABS,
  LAST_DAY,
  type LabId,
  MARKS,
  MINUTE,
  POINTS,
  type Rules,
  required,
  type Student,
  UNSAFE,
} from './world.ts';

export interface Score {
  /** Undefined without a submission or an adjustment. */
  readonly points: number | undefined;
  readonly daysLate: number;
  readonly extraDays: number;
  readonly isEnough: boolean;
  /** Why it is passed or not. */
  readonly verdict: string;
  readonly approval: string | undefined;
  /** It is enough, and approved if it has to be. */
  readonly isPassed: boolean;
}

const entryOf = (rules: Rules, lab: LabId) => required(rules.labs.find(({ id }) => id === lab));
const clamp = (points: number) => Math.max(0, Math.min(100, points));
export const isPassFail = (rules: Rules, lab: LabId) => entryOf(rules, lab).grading === 'pass-fail';

export function limitOf(rules: Rules, { lifts, repository }: Student, lab: LabId, code = 0) {
  if (!rules.safetyLimit || UNSAFE[code] !== 'public') return undefined;
  return lifts.some((one) => one.repository === repository[lab] && one.code === code) ? 'lifted' : 'limited';
}

/** Adjustments start from the limited points, and can't exceed the limit. */
function earnedBy(rules: Rules, student: Student, lab: LabId, code = 0): number {
  let max = 100;
  if (limitOf(rules, student, lab, code) === 'limited')
    while (naivePasses(rules, max, entryOf(rules, lab).passAt)) max--;
  const added = sum(student.adjustments.filter((one) => one.lab === lab).map((one) => one.points));
  return clamp(Math.min(max, Math.min(max, required(POINTS[code])) + added));
}

/** Staff must see it before the first release. */
export function hasHiddenViolation(rules: Rules, student: Student, lab: LabId): boolean {
  return (
    rules.safetyLimit &&
    UNSAFE[submissionOf(rules, student, lab)?.code ?? 0] === 'secret' &&
    scoreOf(rules, student, lab).isEnough
  );
}

const dueOf = ({ extensions }: Student, lab: LabId) =>
  Math.max(DUE[lab], ...extensions.filter((one) => one.lab === lab).map(({ until }) => until));

/** Later code is ignored. */
export function cutoffOf(
  { slipDays: { maxLateDays = Infinity } }: Rules,
  student: Student,
  lab: LabId,
): number {
  const due = dueOf(student, lab);
  return Math.min(Math.max(LAST_DAY, due), due + (maxLateDays + student.forgivenDays[lab]) * DAY);
}

/** A student with several versions can go back to one until the last day. */
export function lastPushOf(rules: Rules, student: Student, lab: LabId): number {
  const cutoff = cutoffOf(rules, student, lab);
  const works = student.repository[lab].collected.filter((one) => one.at <= cutoff && isWork(lab, one));
  return new Set(works.map(({ code }) => code)).size > 1 ? Math.max(LAST_DAY, cutoff) : cutoff;
}

/** Starter code is no submission, nor is a late change of its comments. */
const isWork = (lab: LabId, { code, comment, at }) => code !== 0 || (comment !== 0 && at <= DUE[lab]);

function freeDaysFor(rules: Rules, student: Student, lab: LabId): number {
  const used = LABS.slice(0, LABS.indexOf(lab)).map((one) => workOf(rules, student, one).days);
  return Math.max(0, rules.slipDays.free - sum(used));
}

/** The last or the best push counts, at the time of the first push of its code. */
export function submissionOf(rules: Rules, student: Student, lab: LabId) {
  const due = dueOf(student, lab);
  const { collected } = student.repository[lab];
  const inTime = collected.filter(({ at }) => at <= cutoffOf(rules, student, lab));
  const all = collected.filter(
    ({ at, code }) => at <= Math.max(LAST_DAY, due) && inTime.some((one) => one.code === code),
  );
  const works = all.filter((one) => isWork(lab, one));
  if (works.length === 0) return undefined;
  const pushes = works.map((push, _, others) => {
    const first = required(others.find(({ code }) => code === push.code));
    const daysLate = Math.max(0, Math.ceil((first.at - due) / DAY));
    const days = Math.max(0, daysLate - student.forgivenDays[lab]);
    return { ...push, daysLate, days, points: earnedBy(rules, student, lab, push.code) };
  });
  const versions = pushes.filter(
    (one) => one === pushes.find(({ code, comment }) => code === one.code && comment === one.comment),
  );
  const weights = sum(rules.labs.map(({ weight = 0 }) => weight));
  const counted = required(
    rules.counts === 'best'
      ? naiveBest(rules, entryOf(rules, lab), versions, freeDaysFor(rules, student, lab), weights)
      : pushes.at(-1),
  );
  const punctual = pushes.findLast(({ at }) => at <= due);
  const isWorse = rules.counts !== 'best' && punctual !== undefined && counted.points < punctual.points;
  return { ...counted, isWorse, isLateForFree: counted.at > due && counted.daysLate === 0 };
}

function workOf(rules: Rules, student: Student, lab: LabId): { points: number; days: number } {
  return submissionOf(rules, student, lab) ?? { points: earnedBy(rules, student, lab), days: 0 };
}

export function scoreOf(rules: Rules, student: Student, lab: LabId): Score {
  const submission = submissionOf(rules, student, lab);
  const line = naiveLine(
    rules,
    entryOf(rules, lab),
    workOf(rules, student, lab),
    freeDaysFor(rules, student, lab),
  );
  const approval = naiveApprovals(rules, student.attempts)(lab);
  return {
    points: submission || student.adjustments.some((one) => one.lab === lab) ? line.score : undefined,
    ...{ daysLate: submission?.daysLate ?? 0, extraDays: line.extra, isEnough: line.passed, approval },
    verdict: line.isOutOfDays ? 'out of days' : line.passed ? (approval ?? 'approved') : 'too few points',
    isPassed: line.passed && (approval ?? 'approved') === 'approved',
  };
}

export function gradesOf(rules: Rules, student: Student) {
  const { grade, points, passed } = naiveGrade(
    rules,
    LABS.map((lab) => workOf(rules, student, lab)),
  );
  const labPart = naiveLabPart(passed, LABS.map(naiveApprovals(rules, student.attempts)));
  const [worst, best] = [labPart ?? false, labPart ?? true].map((isPassed) =>
    naiveFinal(rules, isPassed, { ...MARKS, labs: required(points) }),
  );
  return {
    ...{ labGrade: Number(grade), labPart },
    final: worst.passed ? worst.final : undefined,
    letter: worst.letter === best.letter ? worst.letter : undefined,
  };
}

/** The work may be elsewhere, so a first release needs a confirmation. */
export function hasStrayWork(student: Student, lab: LabId): boolean {
  const { isLost, hasCopy = false, pushes } = student.repository[lab];
  const isUntouched = pushes.every(({ code, comment }) => code === 0 && comment === 0);
  const hasMoved = [...student.seenWorkingIn].some(
    (one) => one.lab === lab && one !== student.repository[lab],
  );
  return isLost || hasMoved || (isUntouched && hasCopy);
}

/** Without one of the favors, another submission would count, and the student would be better off. */
function isHurtByFavor(rules: Rules, student: Student, lab: LabId): boolean {
  const withoutOne = (key: 'extensions' | 'adjustments' | 'lifts') =>
    student[key].map((_, index) => ({ ...student, [key]: student[key].toSpliced(index, 1) }));
  const others = [
    ...(['extensions', 'adjustments', 'lifts'] as const).flatMap(withoutOne),
    ...LABS.flatMap((one) =>
      Array.from({ length: student.forgivenDays[one] }, (_, days) => ({
        ...student,
        forgivenDays: { ...student.forgivenDays, [one]: days },
      })),
    ),
  ];
  const now = scoreOf(rules, student, lab);
  return others.some((other) => {
    if (LABS.every((one) => submissionOf(rules, other, one)?.at === submissionOf(rules, student, one)?.at))
      return false;
    const { points = 0, isEnough, extraDays } = scoreOf(rules, other, lab);
    return points > (now.points ?? 0) || (isEnough && !now.isEnough) || extraDays < now.extraDays;
  });
}

/** The work was found, but its score may still change. */
function needsDecision(rules: Rules, student: Student, lab: LabId, now: number): boolean {
  const submission = submissionOf(rules, student, lab);
  const { code = 0, daysLate = 0, at = 0 } = submission ?? {};
  const hasOtherCode = student.repository[lab].collected.some((one) => one.code !== code);
  const own = ({ lab: other }: { lab: LabId }) => other === lab;
  return (
    student.extensions.some((one) => own(one) && one.until + MINUTE > now) ||
    (at > DUE[lab] && rules.counts !== 'best' && hasOtherCode) ||
    student.adjustments.some((one) => own(one) && (one.code !== code || UNSAFE[code] !== undefined)) ||
    (UNSAFE[code] !== undefined && scoreOf(rules, student, lab).isEnough) ||
    student.attempts.some(own) ||
    isHurtByFavor(rules, student, lab) ||
    (lab === 'lab4' &&
      daysLate > 0 &&
      (student.repository.lab3.collected.length === 0 || hasAnomaly(rules, student, 'lab3', now)))
  );
}

/** Only these students may be held back. */
export function hasAnomaly(rules: Rules, student: Student, lab: LabId, now: number): boolean {
  if (needsDecision(rules, student, lab, now)) return true;
  const { isLost, hasCopy = false, collected } = student.repository[lab];
  // GitHub has never shown an account with the roster's login, so the student may be unable to push.
  if (!student.isKnown && collected.every(({ code }) => code === 0)) return true;
  const hasLeftWork = student.formerGroups.some(
    (old) => old.lab === lab && old !== student.repository[lab] && old.pushes.length > 1,
  );
  const hasIdleExtension = student.extensions.some((one) => one.lab === lab && one.until <= DUE[lab]);
  const hasIdleLift =
    student.lifts.some((one) => one.lab === lab) &&
    limitOf(rules, student, lab, submissionOf(rules, student, lab)?.code) === 'limited';
  if (hasIdleLift || hasHiddenViolation(rules, student, lab)) return true;
  return isLost || hasCopy || hasLeftWork || hasIdleExtension;
}
