import { needsApproval } from '../../../course/policy/approval.ts';
import type { LabAssessment } from '../../../course/policy/grades/grades.ts';
import { hasCommit } from '../../../course/policy/limit.ts';
import { UsageError } from '../../../usage-error.ts';
import { howToFetch, whyNoAttempt, whyNotEnough } from '../cases/decisions/approvals.ts';
import type { Book } from '../facts/book/book.ts';
import { studentLab } from '../grades/student-lab.ts';
import { adjust, type NewAdjustment, type Recorded } from './adjust.ts';
import { recordedWith } from './record.ts';

/** One student's part in an attempt. An empty `commit` stands for the submission that counts. */
interface Attendee {
  readonly login: string;
  readonly commit: string;
}

/**
 * Records an attempt to get a lab approved. Leaves out members who need no approval any more. Throws `UsageError` and records
 * nothing if it is refused for any other. A repeated call with the same `key` adds nothing. Read `book` within the same `changeFolder`.
 */
export function recordAttempt(
  book: Book,
  attendees: readonly Attendee[],
  { note = '', ...given }: Omit<NewAdjustment, 'login' | 'value'> & { readonly note?: string | undefined },
  key?: string,
): Recorded {
  const { folder, course } = book;
  const { lab, kind } = given;
  if (key !== undefined && recordedWith(book, key).length > 0) return { rows: [], notes: [] };
  if (lab === undefined) throw new UsageError(`${kind} requires --lab.`);
  if (attendees.length === 0) throw new UsageError('Nothing was recorded: select at least one student.');
  const all = attendees.map((one) => ({ ...studentLab(book, one.login, lab), ...one }));
  if (!needsApproval(course, lab))
    throw new UsageError(`Nothing was recorded: ${lab} needs no approval. See "approval" in course.json.`);
  const open = all.filter(
    ({ assessment: { approval } }) => approval !== undefined && approval.state !== 'approved',
  );
  const refusals = (open.length === 0 ? all : open).flatMap(({ login, commit, assessment }) => {
    const why =
      whyNoAttempt(course, assessment) ??
      whyUnknown(assessment, commit) ??
      (kind === 'approved' ? whyNotEnough(course, assessment, commit) : undefined);
    return why === undefined ? [] : [`  ${login}: ${why}.`];
  });
  if (refusals.length > 0) {
    const advice = refusals.length < open.length ? ['Record the other members on their own.'] : [];
    const lacking = open.find(({ assessment }) => !assessment.line.passed);
    if (lacking !== undefined) advice.push(howToFetch(lacking.work));
    throw new UsageError([`Nothing was recorded for ${lab}:`, ...refusals, ...advice].join('\n'));
  }
  const reason = given.reason.trim() || (kind === 'approved' ? 'Approved' : 'Not approved');
  const rows = open.flatMap(({ login, commit, assessment }): NewAdjustment[] => [
    { ...given, reason, login, value: commit || (assessment.counted.submission?.first.commit ?? '') },
    ...(note.trim() === '' ? [] : [{ ...given, login, kind: 'note', value: '', reason: note } as const]),
  ]);
  return {
    rows: adjust(folder, course, rows, key).filter((row) => row.kind === kind),
    notes: all
      .filter((one) => !open.includes(one))
      .map(({ login, assessment }) => `Skipped ${login}: ${whyNoAttempt(course, assessment)}.`),
  };
}

function whyUnknown({ submissions }: LabAssessment, commit: string): string | undefined {
  return commit === '' || submissions.some((one) => hasCommit(one, commit))
    ? undefined
    : `commit ${commit.slice(0, 64)} is not a graded submission; collect and grade it first`;
}
