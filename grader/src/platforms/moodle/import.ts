import type { Course } from '../../course/policy/course.ts';
import { hasGradedLabs } from '../../course/policy/grades/lab-grade.ts';
import { labNumber } from '../../course/policy/lab-id.ts';
import { Rational } from '../../course/policy/rational.ts';
import { escapeFormula, formatCsv } from '../../files/csv.ts';
import { plainText } from '../../plain-text.ts';
import type { StudentEntry, Term } from '../../term/gradebook/gradebook.ts';
import { sameName } from '../../term/names.ts';
import { UsageError } from '../../usage-error.ts';
import { formatScore } from '../canvas/numbers.ts';
import { outdatedNotes, platformValue, whySkipped } from '../feedback/platform-value.ts';

/** The roster's column for each of Moodle's identifiers. A GitHub login could be the username of another student. */
const ROSTER_COLUMNS = { idnumber: 'studentId', email: 'email', username: 'sisLogin' } as const;

export interface MoodleOptions {
  readonly id: keyof typeof ROSTER_COLUMNS;
  /** Items, as in `gradeItems`. Default: all that are released. */
  readonly only?: readonly string[] | undefined;
  /** The maximum grade in Moodle, by item. Default: 100. */
  readonly max?: ReadonlyMap<string, Rational> | undefined;
  /** Logins of students whom Moodle doesn't know. */
  readonly without?: readonly string[] | undefined;
}

interface MoodleFile {
  readonly items: readonly string[];
  readonly studentCount: number;
  readonly text: string;
}

interface MoodleImport {
  /** The students who have all of its scores. */
  readonly main: MoodleFile;
  /** The remaining scores, by item. */
  readonly rest: ReadonlyMap<string, MoodleFile>;
  readonly skipped: readonly string[];
  /** Scores in the files that have changed since their release. */
  readonly outdated: readonly string[];
  /** Students with released scores, but without a usable identifier. */
  readonly unidentifiedCount: number;
}

interface Row {
  readonly identifier: string;
  readonly scores: ReadonlyMap<string, string>;
}

/** The ids of the labs, and `labs` for the lab grade. */
export function gradeItems(course: Course): string[] {
  return [...course.labs.map(({ id }) => id), ...(hasGradedLabs(course) ? ['labs'] : [])];
}

/**
 * The released scores as files for Moodle's import. An empty cell would erase a grade, so no file has one. Throws `UsageError` if an
 * option is invalid, or if there is nothing to import.
 */
export function moodleImport(term: Term, options: MoodleOptions): MoodleImport {
  const { id, max } = options;
  const skipped: string[] = [];
  const wanted = releasedItems(term, options, skipped);
  const rows: Row[] = [];
  const outdated: string[] = [];
  let unidentifiedCount = 0;
  for (const entry of studentsOf(term, options)) {
    const scores = new Map<string, string>();
    for (const item of wanted) {
      const value = scoreFor(term, entry, item, skipped);
      if (value !== undefined) scores.set(item, formatScore(value.times(max?.get(item) ?? FULL).over(FULL)));
    }
    if (scores.size === 0) continue;
    const identifier = entry.student[ROSTER_COLUMNS[id]];
    const problem = problemWith(identifier);
    if (problem === undefined) {
      rows.push({ identifier, scores });
      outdated.push(...[...scores.keys()].flatMap((item) => outdatedNotes(entry, labOf(item))));
    } else {
      unidentifiedCount++;
      skipped.push(
        `${entry.student.login}: ${ROSTER_COLUMNS[id]} ${problem}; fix ${entry.student.source}, or choose another --id`,
      );
    }
  }
  const reasons = [...new Set(skipped)];
  if (rows.length === 0)
    throw new UsageError(
      plainText(['Nothing was written, because there is no score to import.', ...reasons].join('\n')),
    );
  const items = wanted.filter((item) => rows.some(({ scores }) => scores.has(item)));
  return { ...filesWithoutGaps(id, items, rows), skipped: reasons, outdated, unidentifiedCount };
}

/** Whether a file has the header of those from `moodleImport`. */
export function isMoodleImport(content: Buffer): boolean {
  return /^\uFEFF?(idnumber|email|username)(,Lab (\d+|grade))+\r?\n/.test(content.toString());
}

const FULL = Rational.of(100);
const labOf = (item: string): string | undefined => (item === 'labs' ? undefined : item);
const titleOf = (item: string): string => (item === 'labs' ? 'Lab grade' : `Lab ${labNumber(item)}`);

function releasedItems(term: Term, { only, max }: MoodleOptions, skipped: string[]): string[] {
  const all = gradeItems(term.book.course);
  const unknown = [...(only ?? []), ...(max?.keys() ?? [])].find((item) => !all.includes(item));
  if (unknown !== undefined)
    throw new UsageError(plainText(`The course has no grade "${unknown}". Choose from ${all.join(', ')}.`));
  return all
    .filter((item) => only?.includes(item) ?? true)
    .filter((item) => {
      const why = whySkipped(term, labOf(item));
      if (why === undefined) return true;
      skipped.push(`${titleOf(item)}: ${why}`);
      return false;
    });
}

function studentsOf({ students }: Term, { without = [] }: MoodleOptions): StudentEntry[] {
  const leftOut = without.map((login) => {
    const entry = students.find(({ student }) => sameName(student.login, login));
    if (entry === undefined)
      throw new UsageError(plainText(`--without: the roster has no login "${login}".`));
    return entry;
  });
  return students.filter((entry) => !leftOut.includes(entry));
}

/** Of 100 points. Without a score, adds the reason to `skipped`. */
function scoreFor(term: Term, entry: StudentEntry, item: string, skipped: string[]): Rational | undefined {
  const reasonCount = skipped.length;
  const value = platformValue(term.book.course, entry, labOf(item), skipped);
  if (value.kind === 'score') return value.percent;
  const where = `${entry.student.login}, ${titleOf(item)}`;
  if (value.kind === 'exempt') skipped.push(`${where}: exempt; exclude this grade in Moodle`);
  if (value.kind === 'none' && skipped.length === reasonCount)
    skipped.push(`${where}: no score to write, so Moodle keeps what it has`);
  return undefined;
}

/** One unknown user cancels the whole import, so an identifier can't be escaped. */
function problemWith(identifier: string): string | undefined {
  if (identifier === '') return 'is missing';
  if (escapeFormula(identifier) !== identifier) return 'looks like a formula';
  return /\p{C}/u.test(identifier) ? 'contains a control character' : undefined;
}

function filesWithoutGaps(
  id: string,
  items: readonly string[],
  rows: readonly Row[],
): Pick<MoodleImport, 'main' | 'rest'> {
  const hasAll = ({ scores }: Row): boolean => scores.size === items.length;
  const fileOf = (columns: readonly string[], from: readonly Row[]): MoodleFile => {
    const records = from
      .map(({ identifier, scores }) => [identifier, ...columns.flatMap((item) => scores.get(item) ?? [])])
      .filter((cells) => cells.length > columns.length);
    return {
      items: columns,
      studentCount: records.length,
      text: formatCsv([[id, ...columns.map(titleOf)], ...records]),
    };
  };
  const [first, others] = rows.some(hasAll) ? [items, items] : [items.slice(0, 1), items.slice(1)];
  const incomplete = rows.filter((row) => !hasAll(row));
  const rest = others.map((item) => [item, fileOf([item], incomplete)] as const);
  return { main: fileOf(first, rows), rest: new Map(rest.filter(([, file]) => file.studentCount > 0)) };
}
