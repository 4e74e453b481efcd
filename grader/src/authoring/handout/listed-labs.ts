import { listedLabNumbers } from '../../course/catalogue.ts';
import { FILE, readCourseHere } from '../../course/course-here.ts';
import type { Course } from '../../course/policy/course.ts';
import { labNumber } from '../../course/policy/lab-id.ts';
import { UsageError } from '../../usage-error.ts';

function numbersIn({ labs }: Course): number[] {
  return labs.map(({ id }) => labNumber(id));
}

/** The labs to hand out by default, and a note for each listed one that lacks its folder. */
export function listedLabs(): { readonly numbers: readonly number[]; readonly notes: readonly string[] } {
  const course = readCourseHere();
  const numbers = listedLabNumbers(course);
  if (numbers.length === 0)
    throw new UsageError(`${FILE} lists none of the labs in labs/. Add one to its "labs".`);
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
    `lab${other} is not part of the course. Add it to "labs" in ${term === undefined ? FILE : 'course.json'}, or choose other labs with --lab.`,
  );
}
