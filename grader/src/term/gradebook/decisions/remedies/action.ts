import { parseArrival, parseLocalTime } from '../../../../files/times.ts';
import { UsageError } from '../../../../usage-error.ts';
import type { Remedy } from '../../cases/remedy.ts';
import { type Book, findStudent, type OwnerWork } from '../../facts/book/book.ts';
import { whyImpossible } from '../../grades/age/moments.ts';
import { membersOf } from '../adjust.ts';
import type { Author } from '../record.ts';

/** The values that actions take. Each is a field of a form and an option of a command. */
export const FIELDS = [
  'commit',
  'at',
  'repository',
  'from',
  'until',
  'days',
  'replaces',
  'cap',
  'id',
  'old',
  'new',
  'login',
  'points',
  'request',
  'file',
  'finding',
  'pair',
  'remove',
  'reason',
  'basis',
] as const;
export type Field = (typeof FIELDS)[number];
export type Values = Readonly<Partial<Record<Field, string | undefined>>>;

/** One use of an action. */
export interface Step {
  readonly type: Remedy['type'];
  /** Empty if the action takes none. */
  readonly lab: string;
  /** A student or group. Empty if the action takes none. */
  readonly name: string;
  readonly values: Values;
}

/** Something that staff can do, on a page or in the terminal. */
export interface Action {
  /** What it applies to: a lab of a student or group, a student, a whole lab, or the term. */
  readonly scope: 'work' | 'student' | 'lab' | 'term';
  /** The values that are asked for if a step lacks them. */
  readonly fields: readonly Field[];
  /** Those that can stay empty. */
  readonly optional?: readonly Field[];
  /** The text of its button. */
  readonly label: string;
  /** The command and its first arguments. */
  readonly command: readonly [string, ...string[]];
  /** The options of the command, where their names differ from those of the values. */
  readonly options?: Readonly<Partial<Record<Field, string>>>;
  /** Records the decision, unless the folder already has this state. Without it, the action grades, or needs GitHub. */
  readonly apply?: (book: Book, step: Step, author: Author) => Taken;
}

/** The ids of the new records. A release has none, because students may have seen it, so that it can't be taken back. */
export type Taken = readonly string[] | 'released';

/** Whether a step is about an extension for all labs. */
export function isStanding({ type, lab }: Pick<Step, 'type' | 'lab'>): boolean {
  return type === 'extension' && lab === '';
}

/** Throws `UsageError` if the step lacks the value. */
export function required({ values }: Step, field: Field): string {
  const value = values[field]?.trim() ?? '';
  if (value === '') throw new UsageError(`--${field} is missing.`);
  return value;
}

export function localTimeIn({ course }: Book, step: Step, field: Field): string {
  const { value, problem } = parseLocalTime(required(step, field), course.timeZone);
  if (value === undefined) throw new UsageError(`--${field} ${problem}.`);
  return value;
}

/** A time without an offset is in the time zone of the course. */
export function instantIn({ course, now }: Book, step: Step, field: Field): string {
  const text = required(step, field);
  const { value, problem } = parseArrival(text, course.timeZone);
  if (value === undefined) throw new UsageError(`--${field} ${problem}.`);
  const why = whyImpossible({ course, now }, step.lab, value);
  if (why !== undefined)
    throw new UsageError(`The time "${text}" ${why}. Enter when the work was submitted.`);
  return value;
}

/** The students whom a step is about, and their work. */
export function subjectsOf(
  book: Book,
  { name, lab }: Pick<Step, 'name' | 'lab'>,
): { logins: readonly string[]; work: OwnerWork } {
  if (!book.course.labs.some(({ id }) => id === lab)) throw new UsageError(`The course has no ${lab}.`);
  const logins = membersOf(book, name, lab);
  const work = book.workOf(findStudent(book, logins[0] ?? name).login).find((one) => one.lab === lab);
  if (work === undefined) throw new UsageError(`${name} has no work in ${lab}.`);
  return { logins, work };
}
