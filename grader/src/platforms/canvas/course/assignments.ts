/** Finds the assignment of each lab, and refuses the settings with which grades or comments would go wrong. */

import type { DatedCourse } from '../../../course/policy/course.ts';
import { labName } from '../../../course/policy/lab-id.ts';
import { Rational } from '../../../course/policy/rational.ts';
import { statedPlatforms } from '../../../course/rules/platform.ts';
import { formatCount, plainText } from '../../../plain-text.ts';
import { freeUntil } from '../../../term/gradebook/gradebook.ts';
import { UsageError } from '../../../usage-error.ts';
import type { Assignment } from '../api/client.ts';
import { findTargets } from '../columns.ts';
import { LAB_GRADE } from './cases.ts';

export interface Column {
  /** The lab, or `LAB_GRADE`. */
  readonly key: string;
  /** Undefined for the lab grade. */
  readonly lab: string | undefined;
  /** With its id, such as `Lab 3 (71)`. */
  readonly name: string;
  readonly assignment: Assignment;
  readonly points: Rational;
  /** Whether students submit the lab here. Otherwise, it only gets the scores. */
  readonly takesWork: boolean;
}

export interface Columns {
  readonly all: readonly Column[];
  /** The ids of the assignments that staff chose. */
  readonly chosen: Record<string, string>;
  /** Why a lab has no column, by lab. */
  readonly missing: ReadonlyMap<string, string>;
}

const PLACE = "Canvas's list of published assignments";

/** Throws `UsageError` with all settings that staff must change. */
export function columnsOf(
  course: DatedCourse,
  all: readonly Assignment[],
  remembered: Readonly<Record<string, string>>,
  given: ReadonlyMap<string, string>,
): Columns {
  const assignments = all.filter(({ published }) => published);
  const header = assignments.map(({ name, id }) => `${name} (${id})`);
  const names = new Map([
    ...Object.entries(remembered).flatMap(([key, id]) => {
      const name = header[assignments.findIndex((one) => one.id === id)];
      const isKnown = key === LAB_GRADE || course.labs.some((lab) => lab.id === key);
      return name === undefined || !isKnown ? [] : [[key, name] as const];
    }),
    ...given,
  ]);
  // `problemsOf` checks the points.
  const list = { header, pointsPossible: () => Rational.of(100), place: PLACE };
  const skipped: string[] = [];
  const found = findTargets(course, list, names, undefined, skipped).flatMap(
    ({ lab, name, column }): Column | [] => {
      const assignment = assignments[column];
      if (assignment === undefined) return [];
      const points = Rational.parse((assignment.points_possible ?? 0).toFixed(2)) ?? Rational.ZERO;
      const isForCanvas = statedPlatforms(course)?.includes('Canvas') ?? true;
      const takesWork =
        lab !== undefined && isForCanvas && assignment.submission_types.includes('online_upload');
      return { key: lab ?? LAB_GRADE, lab, name, assignment, points, takesWork };
    },
  );
  const problems = found.flatMap((one) => problemsOf(course, one).map((text) => `"${one.name}" ${text}.`));
  if (found.length === 0)
    problems.push(
      ...skipped.map((text) => `${text}.`),
      `Create and publish an assignment for each lab, named like "${labName(course.labs[0]?.id ?? '')}".`,
    );
  if (problems.length > 0) throw new UsageError(plainText([...problems, 'Nothing was changed.'].join('\n')));
  const lacking = course.labs.filter(({ id }) => !found.some(({ lab }) => lab === id));
  return {
    all: found,
    chosen: {
      ...remembered,
      ...Object.fromEntries(
        found.flatMap(({ key, assignment }) => (given.has(key) ? [[key, assignment.id]] : [])),
      ),
    },
    missing: new Map(lacking.map(({ id }, index) => [id, skipped[index] ?? ''])),
  };
}

function problemsOf(course: DatedCourse, { lab, assignment, points, takesWork }: Column): string[] {
  const { work, grading } = course.labs.find(({ id }) => id === lab) ?? {};
  const { grading_type: type, group_category_id: groups, allowed_extensions: extensions } = assignment;
  const edit = (what: string): string => `. Edit the assignment, and ${what}`;
  const problems = [
    assignment.anonymous_grading && `is graded anonymously${edit('turn off "Anonymous Grading"')}`,
    assignment.moderated_grading && `has moderated grading${edit('turn off "Moderated Grading"')}`,
    groups &&
      !assignment.grade_group_students_individually &&
      `gives a group one grade, and hides personal comments${edit('turn on "Assign Grades to Each Student Individually"')}`,
    groups &&
      takesWork &&
      work === 'individual' &&
      `is for groups, but students work alone in this lab${edit('turn off "This is a Group Assignment"')}`,
    (type === 'not_graded' || (type === 'pass_fail' && grading !== 'pass-fail')) &&
      `can't hold a score${edit('set "Display Grade as" to "Points"')}`,
    !points.exceeds(Rational.ZERO) && `has no points${edit('set "Points" to 100')}`,
    takesWork &&
      extensions?.length &&
      !extensions.includes('zip') &&
      `takes no zip files${edit('add zip under "Restrict Upload File Types"')}`,
    takesWork &&
      assignment.post_manually &&
      'hides comments until you post them. In the gradebook, open its menu, and set "Grade Posting Policy" to "Automatically"',
  ];
  return problems.filter((one) => typeof one === 'string');
}

/** Settings that staff may want, although they keep a student from doing what her page advises. */
export function notesOn(course: DatedCourse, { lab, name, assignment, takesWork }: Column): string[] {
  if (lab === undefined || !takesWork) return [];
  const { allowed_attempts: attempts, lock_at: lockAt } = assignment;
  const locksEarly = lockAt && Date.parse(lockAt) < freeUntil(course, lab) - 60_000;
  return [
    ...((attempts ?? -1) > 0
      ? [
          `"${name}" allows only ${formatCount(attempts ?? 0, 'attempt')}, so a student may be unable to repair her work.`,
        ]
      : []),
    ...(locksEarly
      ? [`"${name}" closes before the free slip days end. To accept late work, clear its date "Until".`]
      : []),
  ];
}
