/** What grading again has changed: the scores, and the students who no longer pass. */

import { gradesOf } from '../../course/policy/grades/grades.ts';
import { passes } from '../../course/policy/pass-mark.ts';
import type { Result } from '../../judging/result/schema.ts';
import { formatCount } from '../../plain-text.ts';
import { unlessInvalid } from '../../usage-error.ts';
import { type Book, bookWith, openBook, readPolicy } from '../gradebook/gradebook.ts';
import { gradingOf, pathOf, resultId } from './result-path.ts';
import type { Replacement, ResultStore } from './result-store.ts';

/** Lists the scores that grading again has changed. With `pseudonymOf`, the lines contain no names, commits or points. */
export function describeChanges(store: ResultStore, pseudonymOf?: (owner: string) => string): string[] {
  const all = store.replacements();
  const changed = all.filter(
    ({ before, after }) => before.points !== after.points || sumOf(before) !== sumOf(after),
  );
  // A new limit can cut off adjustments without changing the points.
  if (changed.length === 0 && all.every(({ before, after }) => before.limit?.points === after.limit?.points))
    return [];
  const lines = changed.map(({ before, after }) => {
    const grading = gradingOf(after);
    const what =
      pseudonymOf?.(grading.owner) ??
      `${grading.owner} ${resultId(grading).slice(0, 12)}  from ${before.points}${formatSum(before)} to ${formatCount(after.points, 'point')}${formatSum(after)}`;
    return `Score changed: ${after.lab.id} ${what}`;
  });
  const failing = failingStudents(store.term, all) ?? failingOwners(changed);
  const named = pseudonymOf === undefined || failing.length === 0 ? failing : [`${failing.length} in total`];
  return [...lines, ...named.map((one) => `From passed to failed: ${one}`)];
}

/** The score if staff lift its limit. */
function sumOf({ points, pointsBeforeLimit }: Result): number {
  return pointsBeforeLimit ?? points;
}

function formatSum(result: Result): string {
  return sumOf(result) === result.points ? '' : ` (${sumOf(result)} before the limit)`;
}

/** Considers groups, adjustments, and which submission counts. Undefined if there are no grades: grading needs no roster. */
function failingStudents(term: string | undefined, all: readonly Replacement[]): string[] | undefined {
  if (term === undefined) return undefined;
  return unlessInvalid(() => {
    const book = openBook(term, readPolicy(term).course);
    const passed = (when: keyof Replacement): string[] => {
      const byPath = new Map(all.map((one) => [pathOf(one[when]), one[when]]));
      return passedIn(bookWith(book, { result: (stored) => byPath.get(pathOf(stored)) ?? stored }));
    };
    const after = new Set(passed('after'));
    return passed('before').filter((one) => !after.has(one));
  });
}

/** The labs and logins of the students who pass. */
function passedIn({ students, course, recordOf }: Book): string[] {
  return students.flatMap(({ login }) =>
    gradesOf(course, recordOf(login)).labs.flatMap(({ lab, passed }) => (passed ? `${lab} ${login}` : [])),
  );
}

function failingOwners(changed: readonly Replacement[]): string[] {
  const failing = changed.filter(
    ({ before, after }) => passes(before.points, before) && !passes(after.points, after),
  );
  return [
    ...new Set(failing.map(({ after }) => `${after.lab.id} ${gradingOf(after).owner} (before adjustments)`)),
  ];
}
