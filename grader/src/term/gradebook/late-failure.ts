import { commandLine } from '../../course/command-line.ts';
import type { Course, DatedCourse } from '../../course/policy/course.ts';
import { chargedDays, type LabLine, labLine } from '../../course/policy/lab-grade.ts';
import { lateRuleOf } from '../../course/policy/late-rule.ts';
import { ledgerLine } from '../../course/policy/ledger.ts';
import { daysLateOf, type LabStanding, workOf } from '../../course/policy/standing.ts';
import { isBy, type Submission } from '../../course/policy/submissions.ts';
import type { OwnerWork } from './work.ts';

interface LateFailure {
  readonly kind: 'late-failure';
  readonly key: string;
  readonly isBlocking: false;
  readonly text: string;
}

/** Whether a lab would be passed without its extra days. */
export function isFailedByDays(course: Course, { lab, work, ledger, passed }: LabLine): boolean {
  return !passed && ledger.extra > 0 && labLine(course, lab, work, { ...ledger, extra: 0 }).passed;
}

export function canFailByDays(course: Course, lab: string): boolean {
  return (lateRuleOf(course, lab)?.fails ?? 'never') !== 'never';
}

/** The last push has extra days and fails the lab, although an earlier one passed it or may have. */
export function lateFailures(
  course: DatedCourse,
  own: LabStanding,
  work: OwnerWork | undefined,
): LateFailure[] {
  const { lab, line, counted, dueDates } = own;
  if (line.passed || line.ledger.extra === 0 || counted.because === 'chosen') return [];
  if (course.counts === 'best' || !canFailByDays(course, lab)) return [];
  const commit = counted.submission?.first.commit.slice(0, 12);
  const found = (subject: string, text: string): LateFailure[] => [
    {
      kind: 'late-failure',
      key: `late-failure ${commit} ${subject}`,
      isBlocking: false,
      text: `the late commit ${commit} fails the lab, but ${text}`,
    },
  ];
  const passed = own.submissions
    .findLast((one) => one.at !== undefined && !counted.tooLate.includes(one) && wouldPass(course, own, one))
    ?.first.commit.slice(0, 12);
  if (passed !== undefined)
    return found(
      passed,
      `the earlier commit ${passed} passed it; choose one of them in choices.csv, or confirm the grade`,
    );
  if (!work?.ungraded.some(({ submittedAt }) => isBy(submittedAt, dueDates.cutoff))) return [];
  return found('ungraded', `a push that is not graded may pass it; run \`${commandLine('grade', 'batch')}\``);
}

function wouldPass(course: DatedCourse, own: LabStanding, submission: Submission): boolean {
  const { lab, line, dueDates, exemption, adjustment } = own;
  const work = workOf(exemption, adjustment, submission, daysLateOf(course, dueDates, submission));
  return labLine(course, lab, work, ledgerLine(lab, chargedDays(work), line.ledger.freeBefore)).passed;
}
