import type { Temporal } from 'temporal-polyfill';
import type { DatedCourse } from '../course/policy/course.ts';
import { lastInstant } from '../course/policy/lateness.ts';
import { dueDatesOf } from '../course/policy/standing.ts';
import { isBy } from '../course/policy/submissions.ts';
import { readBook } from './book.ts';
import { folderKey, type SubmissionRow } from './submissions.ts';

/**
 * The ungraded rows of `submissions.csv` that a release needs, by their source: for each student, the last push, the last punctual one,
 * the one that staff chose, and those that can show that late code was pushed earlier.
 */
export function rowsThatCount(folder: string, course: DatedCourse): ReadonlySet<string> {
  const book = readBook(folder, course, { withChoices: false });
  const sources = new Set<string>();
  for (const { login } of book.students) {
    const { extensions } = book.recordOf(login);
    for (const { lab, owner, pushes, ungraded } of book.workOf(login)) {
      const { deadline, cutoff } = dueDatesOf(course, lab, extensions);
      const due = lastInstant(deadline, course.slipDays.graceMinutes);
      const names = [login.toLowerCase(), owner.toLowerCase()];
      const chosen = book.choices
        .filter((choice) => choice.lab === lab && names.includes(choice.owner.toLowerCase()))
        .flatMap(({ commit }) =>
          pushes.filter((row) => (row.commit || folderKey(row.repository)).startsWith(commit)),
        );
      const last = [cutoff, due].flatMap((end) => pushes.findLast((row) => isBy(row.submittedAt, end)) ?? []);
      const needed = new Set(
        [...last, ...chosen].flatMap((row) => [row, ...possibleOrigins(row, pushes, due)]),
      );
      for (const row of ungraded) if (needed.has(row)) sources.add(row.source);
    }
  }
  return sources;
}

/** The earlier pushes that may have the code of a late one. Without a hash, only grading tells. */
function possibleOrigins(
  row: SubmissionRow,
  pushes: readonly SubmissionRow[],
  due: Temporal.Instant,
): SubmissionRow[] {
  if (isBy(row.submittedAt, due)) return [];
  return pushes
    .slice(0, pushes.indexOf(row))
    .filter(
      ({ codeHash }) => codeHash === undefined || row.codeHash === undefined || codeHash === row.codeHash,
    );
}
