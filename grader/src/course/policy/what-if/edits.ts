/** Edited copies of a student's record. To answer "What if?", edit the record here, and derive its grades as usual. */

import type { Adjustment } from '../adjustments.ts';
import type { Choice, StudentRecord } from '../grades/assessment.ts';
import { choiceAmong } from '../grades/choice.ts';
import type { Submission } from '../submissions.ts';

export function submissionsIn(record: StudentRecord, lab: string): readonly Submission[] {
  return record.work.get(lab)?.submissions ?? [];
}

/** Replaces the lab's submissions, and also the staff's choice among them. */
export function withWork(
  record: StudentRecord,
  lab: string,
  submissions: readonly Submission[],
  choice?: Choice,
): StudentRecord {
  return { ...record, work: new Map(record.work).set(lab, { submissions, choice }) };
}

/** `submission` must have a time. It need not be in the record. */
export function withChoice(record: StudentRecord, lab: string, submission: Submission): StudentRecord {
  const known = submissionsIn(record, lab);
  const submissions = known.some(({ files }) => files === submission.files) ? known : [...known, submission];
  return withWork(record, lab, submissions, choiceAmong(submissions, submission.first.commit));
}

export function withAdjustment(
  record: StudentRecord,
  row: Pick<Adjustment, 'lab' | 'kind' | 'value' | 'at'>,
): StudentRecord {
  const added = { ...row, id: 'what-if', login: record.login, reason: '', by: '', source: '' };
  return { ...record, adjustments: [...record.adjustments, added] };
}

export function withoutExtension(record: StudentRecord, lab: string, until: string): StudentRecord {
  return { ...record, extensions: record.extensions.filter((one) => one.lab !== lab || one.until !== until) };
}
