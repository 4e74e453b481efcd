/** Rules about which version of the code counts. */

import type { DatedCourse } from '../../../course/policy/course.ts';
import type { LabAssessment } from '../../../course/policy/grades.ts';
import { tooLateText } from '../../../course/policy/late-text.ts';
import { comparePushes, isBy, lastPushed } from '../../../course/policy/submissions.ts';
import { contenders, isInWindow } from '../../../course/policy/windows.ts';
import { counted as countOf } from '../../../plain-text.ts';
import type { Book, OwnerWork } from '../book/book.ts';
import type { StudentLab } from '../scores/student-lab.ts';
import type { SubmissionRow } from '../tables/submissions.ts';
import type { Found } from './finding.ts';
import { undecidedTimes } from './uploads.ts';
import { choices, formatVersion, rowName, timeRemedy, versionName } from './version-text.ts';

/** The ungraded pushes that may count, or that may show that the late code which counts was pushed earlier. */
export function pendingRows(
  course: DatedCourse,
  { counted: { submission, because }, submissions, dueDates, daysLate, windows }: LabAssessment,
  work: OwnerWork,
): readonly SubmissionRow[] {
  if (work.ungraded.length === 0) return [];
  const last = lastPushed(submissions, dueDates.cutoff)?.push;
  const lateCode =
    daysLate === 0
      ? undefined
      : work.pushes.find(({ commit }) => commit === submission?.first.commit)?.codeHash;
  return work.ungraded.filter((row) => {
    const at = row.submittedAt;
    if (
      lateCode !== undefined &&
      row.codeHash === lateCode &&
      submission !== undefined &&
      comparePushes({ ...row, at }, submission.first) < 0
    )
      return true;
    if (at !== undefined && windows.length > 1 && !isBy(at, windows[0].end))
      return windows.some((one) => contenders(course, one, work.pushes).includes(row));
    if (because === 'chosen') return false;
    if (at === undefined) return true;
    return (
      isBy(at, dueDates.cutoff) &&
      (course.counts === 'best' ||
        last === undefined ||
        comparePushes({ ...row, at, commit: last.commit }, last) >= 0)
    );
  });
}

/** The reasons why the version that counts isn't known yet. */
export function unknownVersion(own: StudentLab, book: Book): Found[] {
  const { assessment, work } = own;
  const { undated, submission } = assessment.counted;
  const found: Found[] = [];
  for (const row of pendingRows(book.course, assessment, work))
    found.push({
      kind: 'not-graded',
      subject: row.commit,
      text: `not graded yet: ${rowName(book, row)} (${row.source})${row.submittedAt === undefined ? ', which has no time' : ''}`,
      remedies: [{ type: 'grade' }],
    });
  for (const one of undated) {
    const { commit } = one.first;
    // That finding also offers the times that fit.
    if (undecidedTimes(own, book).some(({ subject }) => subject === commit)) continue;
    const text = `${versionName(book, work, one)} has no submission time`;
    found.push({ kind: 'no-time', subject: commit, text, remedies: [timeRemedy(work, commit)] });
  }
  if (submission?.trusted === false) {
    const { commit } = submission.first;
    const text = `the submission time is only the date of commit ${commit.slice(0, 12)}, which can be set to anything`;
    found.push({ kind: 'untrusted-time', subject: commit, text, remedies: [timeRemedy(work, commit)] });
  }
  return found;
}

export function ignoredSubmissions({ assessment, work }: StudentLab, { course }: Book): Found[] {
  const { counted, dueDates } = assessment;
  // `deadline` doesn't grade these pushes, but during the term they can mean that an extension is missing.
  const skipped =
    course.slipDays.maxLateDays === undefined
      ? []
      : work.ungraded.filter(
          ({ submittedAt: at }) => at !== undefined && !assessment.windows.some((one) => isInWindow(one, at)),
        );
  const count = counted.tooLate.length + skipped.length;
  if (count === 0 || counted.because === 'chosen') return [];
  const text = `${countOf(count, 'submission')} ${tooLateText(course, dueDates)} ignored`;
  return [{ kind: 'too-late', text }];
}

/** Late code that was pushed before, with other points. */
export function unequalPoints(
  { assessment: { counted, submissions, daysLate }, work }: StudentLab,
  book: Book,
): Found[] {
  const { submission, because } = counted;
  if (submission?.first.code === undefined || daysLate === 0 || because === 'chosen') return [];
  const earlier = submissions
    .slice(0, submissions.indexOf(submission))
    .find(({ first, points }) => first.code === submission.first.code && points !== submission.points);
  if (earlier === undefined) return [];
  const text = `${formatVersion(book, work, submission)} and is late, but ${formatVersion(book, work, earlier)}, although only comments or formatting differ`;
  return [
    {
      kind: 'unequal-points',
      subject: submission.first.commit,
      text,
      remedies: choices(earlier, submission),
    },
  ];
}
