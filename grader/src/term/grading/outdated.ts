/** Which results `deadline` has to make, or make again. */

import type { Lab } from '../../course/catalogue.ts';
import { checksHash } from '../../course/checks-hash.ts';
import type { Course } from '../../course/policy/course.ts';
import { now } from '../../files/times.ts';
import type { Sandbox } from '../../jail/sandbox.ts';
import { isPastTerm, whyOutdated } from '../gradebook/age/results.ts';
import type { Book } from '../gradebook/book/book.ts';
import { neededRows } from '../gradebook/book/pending.ts';
import type { Graded } from '../gradebook/results/results.ts';
import type { Seen } from '../gradebook/tables/seen.ts';
import { readSeen, recordSeen } from '../gradebook/tables/seen.ts';
import { isResultOfRow } from '../gradebook/tables/submissions.ts';
import { byOwner, once } from '../lookup.ts';
import { toolHash } from './tool-hash.ts';

/** Notes the checks that these labs are graded with from now on. A checkout without the hidden ones outdates no result. */
export function recordChecks(folder: string, course: Course, labs: readonly Lab[]): void {
  if (isPastTerm(course)) return;
  const known = readSeen(folder);
  const lines = labs
    .filter(({ staff }) => staff)
    .map((lab): Seen => ({ lab: lab.manifest.id, what: 'checks', at: now(), hash: checksHash(lab) }))
    .filter((line) => !known.some(({ lab, hash }) => lab === line.lab && hash === line.hash));
  if (lines.length > 0) recordSeen(folder, lines);
}

/** The sources of the rows that can count, and have no result that is up to date. */
export function rowsToGrade(book: Book, labs: readonly string[], sandbox: Sandbox['kind']): Set<string> {
  const workOf = byOwner(book.work);
  const tool = once(toolHash);
  const isCurrent = (graded: Graded): boolean => {
    const { lab, result, grading } = graded;
    if (grading.sandbox === 'none' && sandbox !== 'none') return false;
    if (result.provisional || whyOutdated(book, graded) !== undefined) return false;
    return book.releases.some((one) => one.lab === lab) || grading.hashes.tool === tool();
  };
  const rows = neededRows(book).filter(
    (row) =>
      labs.includes(row.lab) &&
      !workOf(row.lab, row.owner)[0]?.graded.some((one) => isResultOfRow(row, one) && isCurrent(one)),
  );
  return new Set(rows.map(({ source }) => source));
}
