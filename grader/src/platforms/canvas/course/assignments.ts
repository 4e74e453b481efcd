/** Finds the assignment of each lab, and refuses the settings with which grades or comments would go wrong. */

import { commandLine } from '../../../course/command-line.ts';
import type { DatedCourse } from '../../../course/policy/course.ts';
import { labName } from '../../../course/policy/lab-id.ts';
import { Rational } from '../../../course/policy/rational.ts';
import { statedPlatforms } from '../../../course/rules/platform.ts';
import { formatCount, plainText } from '../../../plain-text.ts';
import { firstDueAt, freeUntil, type StoredCanvas } from '../../../term/gradebook/gradebook.ts';
import { UsageError } from '../../../usage-error.ts';
import type { Assignment } from '../api/client.ts';
import { findTargets, LAB_GRADE } from '../columns.ts';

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
  /** What the term remembers of them. */
  readonly stored: Pick<StoredCanvas, 'columns' | 'found'>;
  /** Why a lab has no column, by lab. */
  readonly missing: ReadonlyMap<string, string>;
  /** What to change in the assignments that are left out, because nothing needs them yet. */
  readonly problems: readonly string[];
}

interface Known {
  /** Undefined for a course that the term didn't have before. */
  readonly stored: StoredCanvas | undefined;
  /** From `--column`. */
  readonly given: ReadonlyMap<string, string>;
  readonly usesGitHub: boolean;
}

const PLACE = "Canvas's list of published assignments";

/** Throws `UsageError` with all settings that staff must change first. */
export function columnsOf(
  course: DatedCourse,
  all: readonly Assignment[],
  { stored, given, usesGitHub }: Known,
): Columns {
  const assignments = all.filter(({ published }) => published);
  const header = assignments.map(({ name, id }) => `${name} (${id})`);
  const keys = [...course.labs.map(({ id }) => id), LAB_GRADE];
  const named = (ids: Readonly<Record<string, string>> = {}, among = keys): [string, string][] =>
    among.flatMap((key): [string, string][] => {
      const name = header[assignments.findIndex(({ id }) => id === ids[key])];
      return name === undefined ? [] : [[key, name]];
    });
  // `problemsOf` checks the points.
  const list = {
    header,
    pointsPossible: () => Rational.of(100),
    place: PLACE,
    command: ` in \`${commandLine('deadline')}\``,
  };
  const chosen = new Map([...named(stored?.columns), ...given]);
  const byName = findTargets(course, list, chosen, undefined, []);
  const renamed = named(
    stored?.found,
    keys.filter((key) => !byName.some(({ lab = LAB_GRADE }) => lab === key)),
  );
  const skipped: string[] = [];
  const targets = findTargets(course, list, new Map([...renamed, ...chosen]), undefined, skipped);
  // In a term on GitHub, an upload is probably a report.
  const isForCanvas = statedPlatforms(course)?.includes('Canvas') ?? !usesGitHub;
  const found = targets.flatMap(({ lab, name, column }): Column | [] => {
    const assignment = assignments[column];
    if (assignment === undefined) return [];
    const points = Rational.parse((assignment.points_possible ?? 0).toFixed(2)) ?? Rational.ZERO;
    const takesWork =
      lab !== undefined && isForCanvas && assignment.submission_types.includes('online_upload');
    return { key: lab ?? LAB_GRADE, lab, name, assignment, points, takesWork };
  });
  const problemsIn = (some: readonly Column[]): string[] =>
    some.flatMap((one) => problemsOf(course, one).map((text) => `"${one.name}" ${text}.`));
  const needed = found.filter(
    ({ lab }) => stored === undefined || (lab !== undefined && firstDueAt(course, lab) < Date.now()),
  );
  const refusals = problemsIn(needed);
  if (found.length === 0)
    refusals.push(
      ...skipped.map((text) => `${text}.`),
      `Create and publish an assignment for each lab, named like "${labName(keys[0] ?? '')}".`,
    );
  if (refusals.length > 0) throw new UsageError(plainText([...refusals, 'Nothing was changed.'].join('\n')));
  const idsOf = (some: readonly Column[]): Record<string, string> =>
    Object.fromEntries(some.map(({ key, assignment }) => [key, assignment.id]));
  const lacking = course.labs.filter(({ id }) => !found.some(({ lab }) => lab === id));
  return {
    all: found.filter((one) => problemsOf(course, one).length === 0),
    stored: {
      columns: { ...stored?.columns, ...idsOf(found.filter(({ key }) => given.has(key))) },
      found: { ...stored?.found, ...idsOf(found) },
    },
    missing: new Map(lacking.map(({ id }, index) => [id, skipped[index] ?? ''])),
    problems: problemsIn(found),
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
