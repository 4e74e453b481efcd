import { UsageError } from '../usage-error.ts';
import { BrokenLab } from './built-labs.ts';
import { type Lab, labNumbers, listedLabNumbers, readLabOf } from './catalogue.ts';
import { requireValidPoints } from './points.ts';
import type { Course } from './policy/course.ts';

/** Parses lab numbers such as `1,2` or `lab1,lab2`. Throws `UsageError` for unknown labs. */
export function parseLabs(text: string): number[] {
  const available = labNumbers();
  const numbers = text.split(',').map((part) => {
    const number = Number(/^\s*(?:lab ?)?([1-9]\d{0,2})(?:-[a-z][a-z0-9-]*)?\s*$/i.exec(part)?.[1]);
    if (available.includes(number)) return number;
    throw new UsageError(
      `Unknown lab "${part.trim()}". Write one such as 3, or several such as 1,2. Available labs: ${available.join(', ')}`,
    );
  });
  return [...new Set(numbers)].sort((a, b) => a - b);
}

/** The labs named by an option `--lab`, or all that the course lists. A broken lab throws only if it was named. The caller must print `problems` and exit with 2 if there are any. */
function workingLabs(
  course: Course,
  text: string | undefined,
): { readonly labs: Lab[]; readonly problems: string[] } {
  if (text !== undefined)
    return { labs: parseLabs(text).map((number) => readGradable(course, number)), problems: [] };
  const labs: Lab[] = [];
  const problems: string[] = [];
  for (const number of listedLabNumbers(course)) {
    try {
      labs.push(readGradable(course, number));
    } catch (error) {
      if (!(error instanceof BrokenLab)) throw error;
      problems.push(error.message);
    }
  }
  return { labs, problems };
}

export function readGradable(course: Course, number: number): Lab {
  const lab = readLabOf(course, number);
  requireValidPoints(lab);
  return lab;
}

/** Grades the labs that work, and then fails for the broken ones. */
export async function gradingLabs(
  course: Course,
  text: string | undefined,
  grade: (labs: Lab[]) => Promise<number>,
): Promise<number> {
  const { labs, problems } = workingLabs(course, text);
  if (problems.length === 0) return grade(labs);
  try {
    if (labs.length > 0) await grade(labs);
  } finally {
    for (const problem of problems) console.error(`Not graded: ${problem}`);
  }
  return 2;
}
