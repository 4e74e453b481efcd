/** The rules of docs/for-teachers/. This file must not use the tool's code. */
import {
  DAY,
  DUE,
  LABS,
  LAST_DAY,
  type LabId,
  POINTS,
  POINTS_PER_DAY,
  type Rules,
  required,
  type Student,
  UNSAFE,
  WEIGHTS,
} from './world.ts';

export interface Score {
  /** Undefined without a submission or an adjustment. */
  readonly points: number | undefined;
  readonly daysLate: number;
  readonly extraDays: number;
  readonly isPassed: boolean;
}

const sum = (numbers: number[]) => numbers.reduce((a, b) => a + b, 0);
const clamp = (points: number) => Math.max(0, Math.min(100, points));
export const isPassFail = (rules: Rules, lab: LabId) => lab === 'lab3' && rules.isFirstPassFail;

export function limitOf(rules: Rules, { lifts, repository }: Student, lab: LabId, code = 0) {
  if (!rules.safetyLimit || UNSAFE[code] !== 'public') return undefined;
  return lifts.some((one) => one.repository === repository[lab] && one.code === code) ? 'lifted' : 'limited';
}

/** Adjustments start from the limited points, and can't exceed the limit. */
function earnedBy(rules: Rules, student: Student, lab: LabId, code = 0): number {
  const max = limitOf(rules, student, lab, code) === 'limited' ? 60 : 100;
  const added = sum(student.adjustments.filter((one) => one.lab === lab).map((one) => one.points));
  return clamp(Math.min(max, Math.min(max, required(POINTS[code])) + added));
}

/** Staff must see it before the first release. */
export function hasHiddenViolation(rules: Rules, student: Student, lab: LabId): boolean {
  return (
    rules.safetyLimit &&
    UNSAFE[submissionOf(student, lab)?.code ?? 0] === 'secret' &&
    scoreOf(rules, student, lab).isPassed
  );
}

/** The last push counts, at the time of the first push of its code. */
export function submissionOf(student: Student, lab: LabId) {
  const { repository, extensions } = student;
  const due = Math.max(DUE[lab], ...extensions.filter((one) => one.lab === lab).map(({ until }) => until));
  const all = repository[lab].collected.filter(({ at }) => at <= Math.max(LAST_DAY, due));
  const start = all.findIndex(({ code, comment, at }) => code !== 0 || (comment !== 0 && at <= DUE[lab]));
  if (start < 0) return undefined;
  const pushes = all.slice(start);
  const last = required(pushes.at(-1));
  const first = required(pushes.find(({ code }) => code === last.code));
  const daysLate = Math.max(0, Math.ceil((first.at - due) / DAY));
  const punctual = pushes.findLast(({ at }) => at <= due);
  const isWorse = (rules: Rules) =>
    punctual !== undefined &&
    earnedBy(rules, student, lab, last.code) < earnedBy(rules, student, lab, punctual.code);
  return { code: last.code, daysLate, isWorse, isLateForFree: last.at > due && daysLate === 0 };
}

export function scoreOf(rules: Rules, student: Student, lab: LabId): Score {
  const daysIn = (one: LabId) => submissionOf(student, one)?.daysLate ?? 0;
  const freeLeft = Math.max(0, rules.freeDays - sum(LABS.slice(0, LABS.indexOf(lab)).map(daysIn)));
  const extraDays = Math.max(0, daysIn(lab) - freeLeft);
  const parts = [
    submissionOf(student, lab) ?? [],
    student.adjustments.filter((one) => one.lab === lab),
  ].flat();
  const earned = earnedBy(rules, student, lab, submissionOf(student, lab)?.code);
  const cost = rules.mode === 'lab-score' && !isPassFail(rules, lab) ? extraDays * POINTS_PER_DAY : 0;
  const points = parts.length === 0 ? undefined : clamp(earned - cost);
  return { points, daysLate: daysIn(lab), extraDays, isPassed: earned > 60 };
}

export function labGradeOf(rules: Rules, student: Student): number {
  const graded = LABS.filter((lab) => !isPassFail(rules, lab));
  const total = sum(graded.map((lab) => WEIGHTS[lab] * (scoreOf(rules, student, lab).points ?? 0)));
  const extraDays = sum(LABS.map((lab) => scoreOf(rules, student, lab).extraDays));
  const cost = rules.mode === 'lab-grade' ? extraDays * POINTS_PER_DAY : 0;
  return clamp(total / sum(graded.map((lab) => WEIGHTS[lab])) - cost);
}

/** The work may be elsewhere, so a first release needs a confirmation. */
export function hasStrayWork(student: Student, lab: LabId): boolean {
  const { isLost, otherBranch, hasCopy = false, pushes } = student.repository[lab];
  const isUntouched = pushes.every(({ code, comment }) => code === 0 && comment === 0);
  const hasMoved = [...student.seenWorkingIn].some(
    (one) => one.lab === lab && one !== student.repository[lab],
  );
  return isLost || hasMoved || (isUntouched && (hasCopy || otherBranch !== undefined));
}

/** Only these students may be held back. */
export function hasAnomaly(rules: Rules, student: Student, lab: LabId): boolean {
  const { isLost, otherBranch, hasCopy = false } = student.repository[lab];
  const hasOnlyBranch = otherBranch !== undefined && submissionOf(student, lab) === undefined;
  const hasLeftWork = student.formerGroups.some(
    (old) => old.lab === lab && old !== student.repository[lab] && old.pushes.length > 1,
  );
  const hasIdleExtension = student.extensions.some((one) => one.lab === lab && one.until <= DUE[lab]);
  const hasIdleLift =
    student.lifts.some((one) => one.lab === lab) &&
    limitOf(rules, student, lab, submissionOf(student, lab)?.code) === 'limited';
  if (hasIdleLift || hasHiddenViolation(rules, student, lab)) return true;
  return isLost || hasCopy || hasOnlyBranch || hasLeftWork || hasIdleExtension;
}
