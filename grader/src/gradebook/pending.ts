import { readBook } from './book.ts';
import type { DatedCourse } from './policy/course.ts';
import { standingOf } from './policy/standing.ts';
import { pendingRows } from './version-review.ts';

/** The ungraded rows of `submissions.csv` that will count for a student, by their source. */
export function rowsThatCount(folder: string, course: DatedCourse): ReadonlySet<string> {
  const book = readBook(folder, course, { withChoices: false });
  const sources = new Set<string>();
  for (const { login } of book.students) {
    for (const standing of standingOf(course, book.recordOf(login)).labs) {
      const work = book.workOf(login).find(({ lab }) => lab === standing.lab);
      const dated = pendingRows(standing, work).filter(({ submittedAt }) => submittedAt !== undefined);
      const last = dated.sort(
        (a, b) =>
          Date.parse(a.submittedAt ?? '') - Date.parse(b.submittedAt ?? '') || a.sequence - b.sequence,
      );
      const source = last.at(-1)?.source;
      if (source !== undefined) sources.add(source);
    }
  }
  for (const { lab, owner, commit } of book.choices) {
    const work = book.work.filter(
      (one) =>
        one.lab === lab &&
        [one.owner, ...one.members].some((name) => name.toLowerCase() === owner.toLowerCase()),
    );
    for (const row of work.flatMap(({ ungraded }) => ungraded))
      if (row.commit.startsWith(commit)) sources.add(row.source);
  }
  return sources;
}
