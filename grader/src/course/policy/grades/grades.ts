/**
 * Turns a student's record into grades. `assessment.ts` has the types of both.
 *
 * `standing.ts` finds the result of each attempt at a lab, with the deadlines from `due-dates.ts` and the score from
 * `lab-grade.ts`. This file goes through the labs in order, and keeps the attempts that `ranking.ts` puts first.
 * `outlook.ts` then says whether the student has passed, has failed, or could still do either.
 */
import { Temporal } from 'temporal-polyfill';
import { type Adjustment, adjustmentIn, inForce, labAdjustment } from '../adjustments.ts';
import { type Approval, approvalsOf } from '../approval.ts';
import type { DatedCourse } from '../course.ts';
import { byLabNumber } from '../lab-id.ts';
import { limitedScore } from '../limit.ts';
import { Rational } from '../rational.ts';
import { inRecordedOrder } from '../recorded-order.ts';
import { resitsOf } from '../resits.ts';
import { countedSubmission } from '../submissions.ts';
import { windowsOf } from '../windows.ts';
import type { Grades, LabAssessment, StudentRecord } from './assessment.ts';
import { dueDatesOf } from './due-dates.ts';
import { chargedDays, gradeLines, type LabLine } from './lab-grade.ts';
import { type Known, withOutlook } from './outlook.ts';
import { meritOf, ranked } from './ranking.ts';
import { type LabFacts, lineIn, standingResults, type WindowResult, windowResults } from './standing.ts';

export type {
  Choice,
  Exemption,
  Extension,
  Grades,
  LabAssessment,
  LabSubmissions,
  StudentRecord,
} from './assessment.ts';
export { daysLateOf, dueDatesOf } from './due-dates.ts';

/** Computes the grades of one student. Throws `RangeError` if a choice by staff is invalid. */
export function gradesOf(course: DatedCourse, record: StudentRecord): Grades {
  return withOutlook(course, labResultsOf(course, record), record.marks);
}

export function labResultsOf(course: DatedCourse, record: StudentRecord): Known {
  const rows = inForce(inRecordedOrder(record.adjustments, course.timeZone));
  const ids = course.labs.map(({ id }) => id).sort(byLabNumber);
  const results = resultsInOrder(ids, course.slipDays.free, (lab, freeDays) =>
    factsOf(course, record, rows, lab, freeDays),
  );
  const grade = gradeLines(
    course,
    results.map(({ line }) => line),
  );
  const approvals = approvalsOf(course, rows, record.exemptions);
  const labs = results.map(({ inputs, line }) => withVerdict(inputs, line, approvals.get(inputs.lab)));
  const general = rows.filter(({ lab }) => lab === undefined);
  const held =
    labs.some(({ adjustment }) => adjustment.held) || general.some(({ kind }) => kind === 'misconduct');
  return { login: record.login, labs, grade, general, held };
}

/** The submission that counts in a lab. Undefined if other labs can decide that. */
export function countedAlone(
  course: DatedCourse,
  record: StudentRecord,
  lab: string,
): LabAssessment['counted'] | undefined {
  const { windows, resits, adjustment } = attemptsOf(course, record, lab);
  if (course.counts === 'best' || resits.length > 0 || adjustment.isCarried) return undefined;
  const { submissions = [], choice } = record.work.get(lab) ?? {};
  return countedSubmission(submissions, windows[0], choice?.commit);
}

/** A lab's outcome, and what it was computed from. */
interface LabResult {
  readonly inputs: Omit<LabAssessment, 'line' | 'approval' | 'passed' | 'isWaiting' | 'isOpen'>;
  readonly line: LabLine;
}

/**
 * Labs are decided in order, each with the slip days that the earlier ones leave. Attempts can leave different days, so the one stands
 * that is best together with the later labs.
 */
function resultsInOrder(
  [lab, ...later]: readonly string[],
  freeDays: number,
  factsIn: (lab: string, freeDays: number) => LabFacts,
): readonly LabResult[] {
  if (lab === undefined) return [];
  const facts = factsIn(lab, freeDays);
  const results = windowResults(facts);
  const termWith = (one: WindowResult): LabResult[] => [
    resultOf(facts, one, results),
    ...resultsInOrder(later, Math.max(0, freeDays - chargedDays(one.work)), factsIn),
  ];
  const terms = standingResults(facts, results)
    .filter(
      (one, index, all) =>
        all.findIndex((other) => chargedDays(other.work) === chargedDays(one.work)) === index,
    )
    .map(termWith);
  // What the days cost later labs is known here, so they have no value of their own.
  const [best] = ranked(terms, (term) => ({
    ...meritOf(
      facts.course,
      term.map(({ line }) => line),
      facts.weights(),
    ),
    days: 0,
  }));
  return best ?? termWith(results[0]);
}

/** When a student's work for a lab is accepted. `rows` are the adjustments in force. */
export function attemptsOf(
  course: DatedCourse,
  record: StudentRecord,
  lab: string,
  rows: readonly Adjustment[] = inForce(inRecordedOrder(record.adjustments, course.timeZone)),
): Pick<LabFacts, 'adjustment' | 'dueDates' | 'resits' | 'windows'> {
  const adjustment = labAdjustment(rows, lab);
  const dueDates = dueDatesOf(course, lab, record, adjustment.forgivenDays);
  const resits = resitsOf(course, adjustment.rows, dueDates.cutoff);
  return { adjustment, dueDates, resits, windows: windowsOf(dueDates, resits) };
}

function factsOf(
  course: DatedCourse,
  record: StudentRecord,
  rows: readonly Adjustment[],
  lab: string,
  freeDays: number,
): LabFacts {
  const { adjustment, dueDates, resits, windows } = attemptsOf(course, record, lab, rows);
  const { submissions = [], choice } = (adjustment.isCarried ? undefined : record.work.get(lab)) ?? {};
  const exemption = record.exemptions.find((one) => one.lab === lab);
  const weights = (): Rational => weightsOf(course, record);
  return {
    course,
    lab,
    dueDates,
    resits,
    windows,
    submissions,
    choice,
    exemption,
    adjustment,
    freeDays,
    weights,
    codeOfClass: () => record.codeOfClass?.(lab) ?? [],
  };
}

function resultOf(
  facts: LabFacts,
  { window, counted, daysLate, work }: WindowResult,
  [first, ...later]: readonly [WindowResult, ...WindowResult[]],
): LabResult {
  const { lab, dueDates, resits, windows, submissions, choice, exemption } = facts;
  const adjustment = adjustmentIn(facts.adjustment, window.resit);
  const cutoff = window.resit === undefined ? window.end : first.window.end;
  const lastStart = resits.at(-1)?.from ?? dueDates.cutoff;
  const earlier = later.filter(({ window: { end } }) => Temporal.Instant.compare(end, lastStart) <= 0);
  const submission = exemption === undefined ? counted.submission : undefined;
  const capped =
    submission &&
    (submission.first.limit || window.resit) &&
    limitedScore(submission, adjustment, window.resit?.cap);
  const inputs = {
    lab,
    dueDates: { ...dueDates, cutoff },
    windows,
    submissions,
    choice,
    counted,
    exemption,
    adjustment,
    limit: capped?.limit,
    ignored: capped?.ignored,
    resits,
    resit: window.resit,
    beforeResit: (standingResults(facts, [first, ...earlier])[0] ?? first).work,
    daysLate,
  };
  return { inputs, line: lineIn(facts, work) };
}

/** A lab is passed with enough points, no failed oral exam, and its approval if it needs one. */
function withVerdict(
  inputs: LabResult['inputs'],
  line: LabLine,
  approval: Approval | undefined,
): Omit<LabAssessment, 'isOpen'> {
  const isEnough = line.passed && !inputs.adjustment.oralNotPassed;
  const state = approval?.state ?? 'approved';
  return {
    line,
    approval,
    passed: isEnough && state === 'approved',
    isWaiting: isEnough && state === 'waiting',
    ...inputs,
  };
}

/** The sum of the weights of the labs from which a student is not exempt. */
export function weightsOf({ labs }: DatedCourse, { exemptions }: StudentRecord): Rational {
  return Rational.sum(
    labs
      .filter(({ id }) => !exemptions.some(({ lab }) => lab === id))
      .map(({ weight }) => Rational.of(weight ?? 0)),
  );
}

/** A lab's score in all outputs: after adjustments and, in mode `lab-score`, extra days. Undefined if the student is exempt. */
export function scoreOf({ line }: Pick<LabAssessment, 'line'>): Rational | undefined {
  return line.work.kind === 'exempt' ? undefined : (line.counted ?? line.work.score);
}

/** The points that extra days took off a lab's own score, if any. */
export function deductionOf({ line: { work, counted } }: LabAssessment): Rational | undefined {
  if (work.kind === 'exempt' || counted === undefined || counted.equals(work.score)) return undefined;
  return work.score.minus(counted);
}

/** Like `scoreOf`, but undefined if there is neither a submission nor an adjustment of the score. */
export function givenScore(assessment: LabAssessment): Rational | undefined {
  const { adjustment, line } = assessment;
  const isGiven = adjustment.setTo !== undefined || adjustment.rows.some(({ kind }) => kind === 'points');
  return line.work.kind === 'nothing' && !isGiven ? undefined : scoreOf(assessment);
}

/** A student who has failed gets no final points, because they would read as a pass. */
export function givenFinal({ final, finalPassed }: Grades): Rational | undefined {
  return finalPassed === false ? undefined : final;
}

export function freeDaysLeft({ slipDays }: DatedCourse, { labs }: Grades): number {
  return labs.reduce((days, { line }) => days - line.ledger.free, slipDays.free);
}
