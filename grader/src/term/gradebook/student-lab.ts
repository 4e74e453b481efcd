import type { LabStanding, Standing } from '../../course/policy/standing.ts';
import { UsageError } from '../../usage-error.ts';
import type { Book, OwnerWork } from './book.ts';
import { type Release, releaseFor } from './releases.ts';
import type { Graded } from './results.ts';
import { standingForLab } from './score.ts';

/** One lab of one student. */
export interface StudentLab {
  readonly login: string;
  readonly standing: LabStanding;
  /** The student's grades in all labs. From `studentLab` without them, only the adjustments of other labs are complete. */
  readonly grades: Standing;
  readonly work: OwnerWork;
  /** The result of the submission that counts. */
  readonly graded: Graded | undefined;
  /** Undefined while the grade is a draft for this student. */
  readonly release: Release | undefined;
}

/** Without `grades`, this reads only the results that decide the lab's score. Throws `UsageError` if the course has no such lab. */
export function studentLab(
  book: Book,
  login: string,
  lab: string,
  grades: Standing = standingForLab(book, login, lab),
): StudentLab {
  const standing = grades.labs.find((one) => one.lab === lab);
  const work = book.workOf(login).find((one) => one.lab === lab);
  if (standing === undefined || work === undefined) throw new UsageError(`The course has no ${lab}.`);
  const graded = work.resultOf(standing.counted.submission);
  return { login, standing, grades, work, graded, release: releaseFor(book.releases, lab, login) };
}
