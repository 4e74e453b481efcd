/** Rules about late pushes that harm the student. */

import type { DatedCourse } from '../../../course/policy/course.ts';
import { unboundedGrade } from '../../../course/policy/favors.ts';
import {
  daysLateOf,
  type Grades,
  gradesOf,
  type LabAssessment,
  scoreOf,
  workOf,
} from '../../../course/policy/grades.ts';
import { chargedDays, labLine } from '../../../course/policy/lab-grade.ts';
import { canFailByDays } from '../../../course/policy/late-rule.ts';
import { lastInstant } from '../../../course/policy/lateness.ts';
import { ledgerLine } from '../../../course/policy/ledger.ts';
import { Rational } from '../../../course/policy/rational.ts';
import { isBy, lastPushed, type Submission } from '../../../course/policy/submissions.ts';
import { counted as countOf } from '../../../plain-text.ts';
import type { Book } from '../book/book.ts';
import type { StudentLab } from '../scores/student-lab.ts';
import type { Found } from './finding.ts';
import type { Remedy } from './remedy.ts';
import { choices, formatVersion, rowName, versionName } from './version-text.ts';

/** The last push has extra days and fails the lab, although an earlier one passed it or may have. */
export function lateFailures({ assessment: own, work }: StudentLab, book: Book): Found[] {
  const { course } = book;
  const { lab, line, counted, dueDates } = own;
  if (line.passed || line.ledger.extra === 0 || ['chosen', 'resit'].includes(counted.because)) return [];
  if (course.counts === 'best' || !canFailByDays(course, lab)) return [];
  const { submission: late } = counted;
  if (late === undefined) return [];
  const found = (earlier: string, text: string, remedies: Remedy[]): Found[] => [
    {
      kind: 'late-failure',
      subject: `${late.first.commit.slice(0, 12)} ${earlier}`,
      text: `${versionName(book, work, late)} is late and fails the lab, but ${text}`,
      remedies,
    },
  ];
  const passed = own.submissions.findLast(
    (one) => one.at !== undefined && !counted.tooLate.includes(one) && wouldPass(course, own, one),
  );
  if (passed !== undefined)
    return found(
      passed.first.commit.slice(0, 12),
      `${versionName(book, work, passed)} passed it`,
      choices(passed),
    );
  if (!work.ungraded.some(({ submittedAt }) => isBy(submittedAt, dueDates.cutoff))) return [];
  return found('ungraded', 'a submission that is not graded may pass it', [{ type: 'grade' }]);
}

function wouldPass(course: DatedCourse, own: LabAssessment, submission: Submission): boolean {
  const { lab, line, dueDates, exemption, adjustment } = own;
  const work = workOf(exemption, adjustment, submission, daysLateOf(course, dueDates, submission));
  return labLine(course, lab, work, ledgerLine(lab, chargedDays(work), line.ledger.freeBefore)).passed;
}

/** A push after the deadline that leaves a student worse off than the last punctual version, or than no submission. */
export function harmfulSubmissions(one: StudentLab, book: Book): Found[] {
  const { course } = book;
  const { login, assessment: own, grades, work } = one;
  const { lab, line, counted, dueDates } = own;
  if (line.work.kind !== 'handed-in' || counted.submission === undefined || own.resit !== undefined)
    return [];
  // That is an anomaly with the same remedy.
  if (lateFailures(one, book).length > 0) return [];
  const subject = counted.submission.first.commit;
  const instead = (submission: Submission | undefined): Grades => {
    const picked = new Map(grades.labs.map((other) => [other.lab, other.counted.submission]));
    return gradesOf(course, book.recordOf(login), picked.set(lab, submission));
  };

  const due = lastInstant(dueDates.deadline, course.slipDays.graceMinutes);
  const isPushedLate = !isBy(lastPushed(own.submissions, dueDates.cutoff)?.push.at, due);
  if (isPushedLate && course.counts !== 'best' && counted.because !== 'chosen') {
    const row = work.pushes.findLast(({ submittedAt }) => isBy(submittedAt, due));
    if (row !== undefined && work.ungraded.includes(row)) {
      const text = `the last punctual version is not graded and may be better: ${rowName(book, row)} (${row.source})`;
      return [{ kind: 'punctual-not-graded', subject, text, remedies: [{ type: 'grade' }] }];
    }
    const punctual = lastPushed(own.submissions, due)?.submission;
    if (punctual !== undefined && isWorse(grades, instead(punctual), lab)) {
      const text = `the late version gives a worse grade than the last punctual one: ${formatVersion(book, work, counted.submission)} and costs ${countOf(line.ledger.days, 'day')}, ${formatVersion(book, work, punctual)}`;
      const remedies: Remedy[] = [
        ...choices(punctual),
        { type: 'confirm', label: `Keep ${counted.submission.points}` },
      ];
      return [{ kind: 'worse-late-version', subject, text, remedies }];
    }
  }

  const { grade } = grades.grade;
  if (line.ledger.days === 0 || grade === undefined) return [];
  const without = instead(undefined).grade.grade;
  if (without === undefined || !without.exceeds(grade)) return [];
  const butFailed = line.passed ? ', but the lab would not be passed' : '';
  const text = `the late submission lowers the lab grade: without it, the grade would be ${without.toFixed2()} instead of ${grade.toFixed2()}${butFailed}`;
  // No row makes a submission go away.
  return [{ kind: 'costly-late-submission', category: 'note', subject, text }];
}

function isWorse(actual: Grades, other: Grades, lab: string): boolean {
  const points = ({ labs }: Grades): Rational =>
    Rational.sum(labs.flatMap((one) => (one.lab === lab ? (scoreOf(one) ?? []) : [])));
  // A later lab can fail for lack of the free days that this one uses.
  const failsLab = other.labs.some(({ line }, index) => line.passed && !actual.labs[index]?.line.passed);
  return (
    failsLab || points(other).exceeds(points(actual)) || unboundedGrade(other).exceeds(unboundedGrade(actual))
  );
}

/** Staff choose an upload without code to count it with 0 points. That must not hide work that arrives later. */
export function outdatedChoices({ assessment, work }: StudentLab, book: Book): Found[] {
  const { choice, submissions, windows } = assessment;
  if (choice === undefined) return [];
  const index = submissions.findIndex(({ commits }) => commits.some((id) => id.startsWith(choice.commit)));
  if (submissions[index]?.points !== 0) return [];
  const later = submissions.slice(index + 1).findLast(({ pushes }) => isBy(pushes[0]?.at, windows[0].end));
  if (later === undefined || later.points === 0) return [];
  const text = `${choice.source} chooses a submission with 0 points, but ${formatVersion(book, work, later)}`;
  return [{ kind: 'outdated-choice', subject: later.first.commit, text, remedies: choices(later) }];
}
