/**
 * If only lateness fails a student, a person must confirm that before her grade is final. No score waits for it.
 * Lateness fails her if she would pass without her late days, or with the work that came too late to count.
 * Labs that aren't due count with full points, so staff hear of it while an extension can still keep her in the course.
 */

import { FULL_POINTS } from '../../../../course/catalogue.ts';
import { adjustedScore, lastAdjustment } from '../../../../course/policy/adjustments.ts';
import { type Grades, gradesOf, type LabAssessment } from '../../../../course/policy/grades/grades.ts';
import { isPractice, type Work } from '../../../../course/policy/grades/lab-grade.ts';
import { withOutlook } from '../../../../course/policy/grades/outlook.ts';
import { lastInstant } from '../../../../course/policy/lateness.ts';
import { Rational } from '../../../../course/policy/rational.ts';
import { isBy } from '../../../../course/policy/submissions.ts';
import { isInWindow } from '../../../../course/policy/windows.ts';
import { formatCount } from '../../../../plain-text.ts';
import type { Book } from '../../facts/book/book.ts';
import { type ListedVersion, pendingRows, versionsOf } from '../../facts/book/pending.ts';
import { runningUntil } from '../../grades/age/moments.ts';
import { knowsItsAge } from '../../grades/age/sources.ts';
import { type StudentLab, studentLab } from '../../grades/student-lab.ts';
import type { Found } from '../finding.ts';
import type { Remedy } from '../remedy.ts';
import { rowName, versionName } from '../version-text.ts';

const REMEDIES: readonly Remedy[] = [
  { type: 'extension' },
  { type: 'confirm', label: 'Confirm the failure' },
];

/** It is listed under the lab with most of her late days. */
export function failedByDays(own: StudentLab, book: Book): Found[] {
  const { login, assessment } = own;
  if (daysOf(assessment) === 0 || !knowsItsAge(book)) return [];
  const grades = gradesOf(book.course, book.recordOf(login));
  const [latest] = grades.labs.toSorted((a, b) => daysOf(b) - daysOf(a));
  if (latest?.lab !== assessment.lab || !failsOnlyByDays(book, grades)) return [];
  const days = grades.labs.reduce((sum, one) => sum + daysOf(one), 0);
  return [
    {
      kind: 'failed-by-days',
      subject: String(days),
      text: `${login} has enough points, but fails the course because of ${formatCount(days, 'late day')}`,
      remedies: REMEDIES,
    },
  ];
}

/** It is listed under the failed labs that have such work. If only the sum of her points is too low, it is listed under all that have some. */
export function failedByClosing(own: StudentLab, book: Book): Found[] {
  const { login, assessment, work } = own;
  const ignored = bestIgnored(book, own);
  if (ignored === undefined || !knowsItsAge(book)) return [];
  const grades = gradesOf(book.course, book.recordOf(login));
  const scoreIn = (lab: string): Rational | undefined =>
    bestIgnored(book, studentLab(book, login, lab, grades))?.score;
  if (assessment.line.passed && grades.labs.some(({ lab, line }) => !line.passed && scoreIn(lab))) return [];
  const isSaved = isSavedBy(book, grades, (counting, lab) => {
    const score = scoreIn(lab);
    return score === undefined ? onTime(counting) : { kind: 'handed-in', score, days: 0 };
  });
  if (!isSaved || failsOnlyByDays(book, grades)) return [];
  const { row, submission } = ignored.version;
  const lastEnd = Math.max(...assessment.windows.map(({ end }) => end.epochMilliseconds));
  const name = row ? rowName(book, row) : submission && versionName(book, work, submission);
  return [
    {
      kind: 'failed-by-closing',
      // A confirmation also covers later pushes, until she gets more time.
      subject: new Date(lastEnd).toISOString(),
      text: `${login} fails the course, but may pass with work that came too late to count: ${name}`,
      remedies: REMEDIES,
    },
  ];
}

interface Ignored {
  readonly version: ListedVersion;
  readonly score: Rational;
}

/** The best work that came too late, if it beats the lab's settled score. Code that was never graded may have full points. */
function bestIgnored(book: Book, { assessment, work }: StudentLab): Ignored | undefined {
  const { lab, line, windows, adjustment } = assessment;
  if (line.work.kind === 'exempt' || adjustment.isCarried || isPractice(book.course, lab)) return undefined;
  const versions = versionsOf(work);
  const pointsOf = ({ submission, code }: ListedVersion): number => {
    const same = versions.find((other) => other.submission && code !== undefined && other.code === code);
    return (submission ?? same?.submission)?.points ?? FULL_POINTS;
  };
  const best = versions
    .filter((one) => one.at !== undefined && !windows.some((window) => isInWindow(window, one)))
    .map((version) => ({
      version,
      score: adjustedScore(Rational.of(pointsOf(version)), lastAdjustment(assessment)),
    }))
    .sort((a, b) => a.score.compare(b.score))
    .at(-1);
  if (!best?.score.exceeds(line.work.score)) return undefined;
  const isSettled =
    runningUntil(book, assessment) === undefined && pendingRows(book.course, assessment, work).length === 0;
  return isSettled ? best : undefined;
}

function daysOf({ line }: LabAssessment): number {
  return line.ledger.days;
}

function failsOnlyByDays(book: Book, grades: Grades): boolean {
  return grades.grade.extraDays > 0 && isSavedBy(book, grades, onTime);
}

function onTime(work: Work): Work {
  return work.kind === 'handed-in' ? { ...work, days: 0 } : work;
}

type Change = (work: Work, lab: string) => Work;

/** Whether the student fails, but could pass if `forgive` changed each of her labs. */
function isSavedBy(book: Book, grades: Grades, forgive: Change): boolean {
  const outlookWith = (change: Change): Grades => {
    const supposed = grades.labs.map((one) => {
      const work = change(hopedWork(book, one), one.lab);
      return [one.lab, { worst: work, best: work }] as const;
    });
    return withOutlook(book.course, grades, book.recordOf(grades.login).marks, new Map(supposed));
  };
  const late = outlookWith((work) => work);
  const punctual = outlookWith(forgive);
  return (['labPartPassed', 'finalPassed'] as const).some(
    (part) => late[part] === false && punctual[part] !== false,
  );
}

function hopedWork({ now }: Book, { line, dueDates }: LabAssessment): Work {
  const isAhead = isBy(now, lastInstant(dueDates.deadline));
  return isAhead && !line.passed
    ? { kind: 'handed-in', score: Rational.of(FULL_POINTS), days: 0 }
    : line.work;
}
