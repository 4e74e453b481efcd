import { listedLabNumbers } from '../../course/catalogue.ts';
import { FILE, readCourseHere } from '../../course/course-here.ts';
import type { Course } from '../../course/policy/course.ts';
import { byLabNumber, labName, labNumber } from '../../course/policy/lab-id.ts';
import { UsageError } from '../../usage-error.ts';

function numbersIn({ labs }: Course): number[] {
  return labs.map(({ id }) => labNumber(id));
}

function fileOf(term: Course | undefined): string {
  return term === undefined ? FILE : 'course.json';
}

/** The labs to hand out by default, and a note for each listed one that lacks its folder. */
export function listedLabs(term?: Course): {
  readonly numbers: readonly number[];
  readonly notes: readonly string[];
} {
  const course = term ?? readCourseHere();
  const numbers = listedLabNumbers(course);
  if (numbers.length === 0)
    throw new UsageError(`${fileOf(term)} lists none of the labs in labs/. Add one to its "labs".`);
  const notes = numbersIn(course)
    .filter((number) => !numbers.includes(number))
    .map((number) => `Left out lab${number}: it has no folder with a lab.ts in labs/.`);
  return { numbers, notes };
}

/** Throws `UsageError` for a lab that the course doesn't list, or `term`, which may have its own rules. Students couldn't get points for it. */
export function requireListed(numbers: readonly number[], term?: Course): readonly number[] {
  const listed = numbersIn(term ?? readCourseHere());
  const other = numbers.find((number) => !listed.includes(number));
  if (other === undefined) return numbers;
  throw new UsageError(
    `lab${other} is not part of the course. Add it to "labs" in ${fileOf(term)}, or choose other labs with --lab.`,
  );
}

/**
 * An update adds labs to those that are `present` in a repository. A lab leaves only when the course no longer lists it,
 * or the `term` if that has its own rules.
 */
export function labsAfterUpdate(
  present: readonly string[],
  requested: readonly string[],
  term?: Course,
): {
  readonly labs: readonly string[];
  readonly added: readonly string[];
  readonly removed: readonly string[];
} {
  const listed = (term ?? readCourseHere()).labs.map(({ id }) => id);
  const added = requested.filter((id) => !present.includes(id));
  const labs = [...present.filter((id) => listed.includes(id)), ...added].sort(byLabNumber);
  if (labs.length === 0)
    throw new UsageError(
      `The repository has only ${present.map(labName).join(', ')}, which ${fileOf(term)} no longer lists. Name a lab to add with --lab.`,
    );
  return { labs, added, removed: present.filter((id) => !labs.includes(id)) };
}
