import { passMarkOf } from '../../../course/policy/pass-mark.ts';
import { groupBy } from '../../lookup.ts';
import type { Book } from '../book/book.ts';
import { oncePerLab } from '../book/once-per-lab.ts';
import { conditionsOf, differences, hasOtherRules } from '../results/conditions.ts';
import type { Graded } from '../results/results.ts';
import { studentLab } from '../scores/student-lab.ts';

/** Undefined if the result is up to date. */
export function whyOutdated(book: Book, { lab, result }: Graded): string | undefined {
  const { course } = book;
  if (hasOtherRules(result, { ...passMarkOf(course, lab), safetyLimit: course.safetyLimit }))
    return 'graded before `safetyLimit` or the pass mark changed in course.json';
  const usual = usualConditions(book, lab);
  const different = usual === undefined ? '' : differences(conditionsOf(result), usual).join(', ');
  return different === '' ? undefined : `graded differently from most submissions (${different})`;
}

/** The conditions under which most results of a lab were graded. Reads all results of the lab. */
const usualConditions = oncePerLab((book, lab) => {
  const results = new Set(book.students.flatMap(({ login }) => studentLab(book, login, lab).graded ?? []));
  const all = [...results].map(({ result }) => conditionsOf(result));
  const groups = [...groupBy(all, (conditions) => JSON.stringify(conditions))];
  return groups.sort(([a, m], [b, n]) => n.length - m.length || (a < b ? -1 : 1))[0]?.[1][0];
});
