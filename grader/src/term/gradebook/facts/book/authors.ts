/** Who was in which group when its work was collected. */

import type { DatedCourse } from '../../../../course/policy/course.ts';
import { dueDatesOf } from '../../../../course/policy/grades/due-dates.ts';
import { lastInstant } from '../../../../course/policy/lateness.ts';
import { isBy } from '../../../../course/policy/submissions.ts';
import type { Search } from '../tables/collected.ts';
import type { Enrollment } from '../tables/enrollment.ts';
import type { Owner } from '../tables/owners.ts';
import type { UploadNote } from '../tables/uploads.ts';
import { readUploads } from '../tables/uploads.ts';
/** The login is today's, or in lowercase that of a student who left. */
export interface Authorship {
  readonly lab: string;
  readonly owner: string;
  readonly login: string;
}

/** The part of the book's facts that says who is who. */
interface Known {
  readonly folder: string;
  readonly course: DatedCourse;
  readonly enrollment: Enrollment;
  readonly searches: readonly Search[];
  readonly withOwnerNow: (row: Pick<Owner, 'lab' | 'owner'>) => Pick<Owner, 'owner'>;
}

export function authorsOfUpload(
  facts: Known,
  { lab, repository, authors, unassigned }: UploadNote,
): Authorship[] {
  // `collect` copies an upload to uploads/LAB/OWNER/.
  const { owner } = facts.withOwnerNow({ lab, owner: repository.split('/')[2] ?? '' });
  return unassigned === undefined ? authors.map((name) => ({ lab, owner, login: loginOf(facts, name) })) : [];
}

/** Without those who joined a repository after its lab was due. */
export function authorsOfWork(facts: Known): Authorship[] {
  const ofPushes = facts.searches.flatMap(({ lab, owner, authors, members = [] }) => {
    const isLate = (name: string): boolean =>
      members.some(
        ({ login, since }) => login === name && since !== undefined && isAfterLab(facts, lab, since),
      );
    return authors.flatMap((name) => (isLate(name) ? [] : { lab, owner, login: loginOf(facts, name) }));
  });
  return [...ofPushes, ...readUploads(facts.folder).uploads.flatMap((note) => authorsOfUpload(facts, note))];
}

function isAfterLab({ course }: Known, lab: string, at: string): boolean {
  if (course.labs.every(({ id }) => id !== lab)) return false;
  return !isBy(at, lastInstant(dueDatesOf(course, lab, { extensions: [] }).deadline));
}

function loginOf({ enrollment }: Known, name: string): string {
  return enrollment.byLogin.get(name)?.login ?? name.toLowerCase();
}
