import { labNumbers } from '../course/catalogue.ts';
import { FILE, readCourseHere } from '../course/course-here.ts';
import { UsageError } from '../usage-error.ts';

/** The numbers of the labs that the course lists. */
function listedNumbers(): number[] {
  return readCourseHere().labs.map(({ id }) => Number(id.replace('lab', '')));
}

/** The labs to hand out by default, and a note for each one that lacks its folder or its entry in the course. */
export function listedLabs(): { readonly numbers: readonly number[]; readonly notes: readonly string[] } {
  const [listed, present] = [listedNumbers(), labNumbers()];
  const numbers = present.filter((number) => listed.includes(number));
  if (numbers.length === 0)
    throw new UsageError(`${FILE} lists none of the labs in labs/. Add one to its "labs".`);
  const leftOut = (all: readonly number[], why: string): string[] =>
    all.filter((number) => !numbers.includes(number)).map((number) => `Left out lab${number}: ${why}.`);
  return {
    numbers,
    notes: [
      ...leftOut(present, `${FILE} doesn't list it`),
      ...leftOut(listed, 'it has no folder with a lab.ts in labs/'),
    ],
  };
}

/** Throws `UsageError` for a lab that the course doesn't list. Students couldn't get points for it. */
export function requireListed(numbers: readonly number[]): readonly number[] {
  const listed = listedNumbers();
  const other = numbers.find((number) => !listed.includes(number));
  if (other === undefined) return numbers;
  throw new UsageError(
    `lab${other} is not part of the course. Add it to "labs" in ${FILE}, or choose other labs with --lab.`,
  );
}
