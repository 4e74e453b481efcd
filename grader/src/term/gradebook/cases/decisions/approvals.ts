import { Temporal } from 'temporal-polyfill';
import { commandLine } from '../../../../course/command-line.ts';
import type { Adjustment } from '../../../../course/policy/adjustments.ts';
import { needsApproval } from '../../../../course/policy/approval.ts';
import type { Course } from '../../../../course/policy/course.ts';
import { type LabAssessment, scoreOf } from '../../../../course/policy/grades/grades.ts';
import { labNumber } from '../../../../course/policy/lab-id.ts';
import { hasCommit, limitedScore } from '../../../../course/policy/limit.ts';
import { markText, passes, passMarkOf } from '../../../../course/policy/pass-mark.ts';
import type { Submission } from '../../../../course/policy/submissions.ts';
import { quote } from '../../../../course/shell-text.ts';
import { formatCount } from '../../../../plain-text.ts';
import type { Book } from '../../facts/book/book.ts';
import { isAttempt } from '../../facts/tables/adjustment-rows.ts';
import type { StudentLab } from '../../grades/student-lab.ts';
import type { Found } from '../finding.ts';
import type { Remedy } from '../remedy.ts';
import { choices, versionName } from '../version-text.ts';

/** Why a further attempt doesn't count. Undefined if it does. */
export function whyNoAttempt(course: Course, { lab, approval }: LabAssessment): string | undefined {
  if (!needsApproval(course, lab)) return `${lab} needs no approval`;
  if (approval === undefined) return `the student is exempt from ${lab}`;
  const { state, attempts } = approval;
  if (state === 'waiting') return undefined;
  if (state === 'approved') return `${lab} is already approved (${attempts.at(-1)?.id})`;
  return attempts.length === course.approval?.attempts
    ? `no attempt is left (approval.attempts allows ${attempts.length} for each lab)`
    : `no attempt is left (approval.retriesPerTerm allows ${formatCount(course.approval?.retriesPerTerm ?? 0, 'repeated attempt')} in all labs together)`;
}

/** Why the work that counts, or the commit that was shown, can't be approved. */
export function whyNotEnough(course: Course, assessment: LabAssessment, commit = ''): string | undefined {
  const { lab, line, submissions, adjustment } = assessment;
  const mark = passMarkOf(course, lab);
  const needed = `but passing takes ${markText(mark)}`;
  if (line.isOutOfDays) return 'the work has too many late days';
  if (!line.passed)
    return line.work.kind === 'nothing'
      ? 'no graded submission counts'
      : `the score is ${scoreOf(assessment)?.toDecimal()}, ${needed}`;
  const shown = commit === '' ? undefined : submissions.find((one) => hasCommit(one, commit));
  const score = shown && limitedScore(shown, adjustment).score;
  return score === undefined || passes(score, mark)
    ? undefined
    : `commit ${commit.slice(0, 12)} scores ${score.toDecimal()}, ${needed}`;
}

/** How to get work that the private folder lacks, without grading the class or releasing anything. */
export function howToFetch({ lab, owner }: StudentLab['work']): string {
  const option = `--lab ${labNumber(lab)}`;
  const grade = commandLine('grade', `batch ${option} --student ${quote(owner)}`);
  return `If there is newer work, run \`${commandLine('collect', option)}\` (with --from for a download), and then \`${grade}\`.`;
}

/** Attempts that don't count, and an approval that doesn't fit the work that counts. */
export function approvalProblems({ assessment, work }: StudentLab, book: Book): Found[] {
  const { course } = book;
  const { approval, adjustment } = assessment;
  const ignored = approval?.ignored ?? adjustment.rows.filter(({ kind }) => isAttempt(kind));
  const found = ignored.map(
    ({ id, source }): Found => ({
      kind: 'ignored-attempt',
      subject: id,
      category: approval === undefined ? 'chore' : undefined,
      text: `${source} doesn't count, because ${whyNoAttempt(course, assessment)}`,
      remedies: [{ type: 'revoke', id, label: 'Revoke this attempt' }],
    }),
  );
  const row = approval?.attempts.find(({ kind }) => kind === 'approved');
  if (row === undefined) return found;
  const { submission } = assessment.counted;
  const commit = submission?.first.commit.slice(0, 12) ?? 'none';
  const subject = `${row.id} ${commit}`;
  const revoke: Remedy = { type: 'revoke', id: row.id, label: 'Revoke the approval' };
  const approved = assessment.submissions.filter((one) => row.value !== '' && hasCommit(one, row.value));
  const lacking = whyNotEnough(course, assessment);
  if (lacking !== undefined)
    found.push({
      kind: 'idle-approval',
      subject,
      text: `${row.source} approves a lab that is not passed: ${lacking}`,
      remedies: [revoke],
    });
  if (submission !== undefined && !covers(course, row, submission))
    found.push({
      kind: 'unapproved-code',
      subject,
      text: `${versionName(book, work, submission)} counts, but ${row.value === '' ? 'it came after the approval' : `${approved[0] ? versionName(book, work, approved[0]) : row.value.slice(0, 12)} was approved`}`,
      remedies: [...choices(...approved), revoke],
    });
  return found;
}

/** A row without a commit covers the code that was submitted by the end of its day. */
function covers({ timeZone }: Course, { value, at }: Adjustment, submission: Submission): boolean {
  if (value !== '') return hasCommit(submission, value);
  const arrived = submission.arrival.at;
  const day = arrived && Temporal.Instant.from(arrived).toZonedDateTimeISO(timeZone).toPlainDate().toString();
  return day === undefined || day <= at.slice(0, 10);
}
