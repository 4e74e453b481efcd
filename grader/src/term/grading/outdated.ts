/** Which results `deadline` has to make, or make again. */

import type { Sandbox } from '../../jail/sandbox.ts';
import { type Book, type Graded, isResultOfRow, neededRows, whyOutdated } from '../gradebook/gradebook.ts';
import { byOwner, once } from '../lookup.ts';
import { toolHash } from './tool-hash.ts';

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
