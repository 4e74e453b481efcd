/** How findings name a submission. */
import { localTime } from '../../../course/policy/dates.ts';
import type { Submission } from '../../../course/policy/submissions.ts';
import { formatCount } from '../../../plain-text.ts';
import type { Book, OwnerWork } from '../facts/book/book.ts';
import { folderKey, type SubmissionRow } from '../facts/tables/submissions.ts';
import type { Remedy } from './remedy.ts';

/** `the upload of Thu 6 February 2020 12:00`, or `commit 3fa9c1d2e4b5 of Thu 6 February 2020 12:00`. */
export function versionName(book: Book, work: OwnerWork, submission: Submission): string {
  const { commit } = submission.first;
  // Several versions can have the same time of their files.
  const { at } = submission.arrival;
  return nameOf(book, work.resultOf(submission)?.grading.folder === undefined ? commit : '', at);
}

export function rowName(book: Book, { commit, submittedAt }: SubmissionRow): string {
  return nameOf(book, commit, submittedAt);
}

function nameOf({ course }: Book, commit: string, at: string | undefined): string {
  const what = commit === '' ? 'the upload' : `commit ${commit.slice(0, 12)}`;
  return at === undefined ? what : `${what} of ${localTime(at, course.timeZone)}`;
}

/** `the upload of Thu 6 February 2020 12:00 has 80 points`. */
export function formatVersion(book: Book, work: OwnerWork, submission: Submission): string {
  const { first, points } = submission;
  const limited = (first.limit?.pointsBefore ?? 0) > points ? ' (limited)' : '';
  return `${versionName(book, work, submission)} has ${formatCount(points, 'point')}${limited}`;
}

/** The id by which `choices.csv` and commands know the submission of a row. */
export function idOfRow({ commit, repository }: SubmissionRow): string {
  return commit || folderKey(repository);
}

/** Only a submission with a time can be chosen. */
export function choices(...submissions: readonly Submission[]): Remedy[] {
  return submissions.flatMap(({ at, first: { commit } }) =>
    at === undefined ? [] : { type: 'choose', commit },
  );
}

/** A result without a row in `submissions.csv` needs a whole row. */
export function timeRemedy({ pushes }: OwnerWork, commit: string): Remedy {
  return pushes.some((row) => commit.startsWith(idOfRow(row)) || idOfRow(row).startsWith(commit))
    ? { type: 'time', commit }
    : { type: 'submission', repository: '', commit };
}
