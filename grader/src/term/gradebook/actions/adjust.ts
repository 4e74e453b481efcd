import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { type Adjustment, inForce, isSanction, notRevoked } from '../../../course/policy/adjustments.ts';
import type { DatedCourse } from '../../../course/policy/course.ts';
import { areOrderedByTime, idNumber, recordedAt } from '../../../course/policy/recorded-order.ts';
import { addRows } from '../../../files/csv.ts';
import { sha256 } from '../../../files/hash.ts';
import { UsageError } from '../../../usage-error.ts';
import { isCalled, sameName } from '../../names.ts';
import { formatBasis, NO_RESULT, resultName } from '../book/basis.ts';
import { type Book, findStudent, type OwnerWork, openBook } from '../book/book.ts';
import { withPoints } from '../scores/with-points.ts';
import {
  ADJUSTMENT_COLUMNS,
  adjustmentErrors,
  isImported,
  packetLabOf,
  timeErrors,
} from '../tables/adjustment-rows.ts';
import { changeFolder } from '../tables/change.ts';
import { readTermTable } from '../tables/people/student-column.ts';
import { forLogin } from '../tables/releases.ts';
import { resitErrors, sanctionErrors } from './resit-errors.ts';

/** An adjustment without an id. */
export interface NewAdjustment extends Omit<Adjustment, 'id' | 'source'> {
  /** The request that it answers, or the packet's lab for an outcome in all labs. It becomes part of the id, because git can't merge copies of a file with different columns. */
  readonly subject?: string | undefined;
}
export type RecordedAdjustment = Omit<Adjustment, 'source'>;

export interface Recorded {
  readonly rows: readonly RecordedAdjustment[];
  /** What else staff should know, such as what happens to regrade requests. */
  readonly notes: readonly string[];
}

/** The start of an id: `oral` if the row was imported from a marking sheet, otherwise `a`. */
type Origin = 'a' | 'oral';

/**
 * Adds rows to `adjustments.csv` and returns them with their new ids. Existing rows are not changed. Throws `UsageError` and
 * records nothing if an adjustment is invalid. A repeated call with the same `request` adds nothing.
 */
export function adjust(
  folder: string,
  course: DatedCourse,
  given: readonly NewAdjustment[],
  origin: Origin = 'a',
  request: string = randomUUID(),
): readonly RecordedAdjustment[] {
  return changeFolder(folder, () => {
    const book = openBook(folder, course);
    const valid = withOneOutcome(
      book,
      given.map((one) => validate(book, one)),
      origin,
    );
    const rows =
      origin === 'oral' ? withImportIds(valid, book.adjustments) : withNewIds(valid, book, request);
    if (rows.length > 0) addRows(join(folder, 'adjustments.csv'), ADJUSTMENT_COLUMNS, rows, readTermTable);
    return rows;
  });
}

/**
 * An oral exam has one outcome. So if a failure would outlast a later pass in another lab, the one that is recorded second applies to
 * all labs, with its comment.
 */
function withOneOutcome(book: Book, rows: readonly NewAdjustment[], origin: Origin): NewAdjustment[] {
  const passes = rows.filter(({ kind }) => kind === 'oral-passed');
  const whole = passes.filter(({ login }) =>
    [...inForce(book.adjustments.filter((row) => row.login === login)), ...rows].some(
      (row) =>
        row.kind === 'oral-not-passed' &&
        row.login === login &&
        !passes.some((pass) => pass.login === login && pass.lab === (row.lab ?? pass.lab)),
    ),
  );
  whole.push(...rows.filter((row) => row.kind === 'oral-not-passed' && isPassedLater(book, row)));
  return rows.map((row) =>
    whole.some(
      (one) => one === row || (row.kind === 'comment' && one.login === row.login && one.lab === row.lab),
    )
      ? { ...row, lab: undefined, subject: origin === 'oral' ? row.lab : undefined }
      : row,
  );
}

/** Whether a later pass is already recorded in another lab. */
function isPassedLater({ adjustments, course: { timeZone } }: Book, failure: NewAdjustment): boolean {
  return notRevoked(adjustments.filter(({ login }) => login === failure.login)).some(
    (row) =>
      row.kind === 'oral-passed' &&
      (row.lab ?? failure.lab) !== failure.lab &&
      areOrderedByTime(row, failure, timeZone) &&
      recordedAt(row, timeZone) > recordedAt(failure, timeZone),
  );
}

/** Whether `adjust` has added rows for this `request`. */
export function isRecorded({ adjustments }: Book, request: string): boolean {
  const tag = tagOf(request);
  return adjustments.some(({ id }) => id.endsWith(tag));
}

/** Ids such as `a7-n1-3f9c2b1d`, with the basis of the decision. The tag keeps the ids of two assistants apart, and identifies a repeated request. */
function withNewIds(rows: readonly NewAdjustment[], book: Book, request: string): RecordedAdjustment[] {
  const earlier = book.adjustments;
  const resultFor = ({ kind, login, lab, value }: NewAdjustment): string | undefined => {
    if (kind !== 'points' || lab === undefined) return undefined;
    const { graded, release } = withPoints(book, login, lab, value);
    return graded ? resultName(graded) : forLogin(release?.results, login) && NO_RESULT;
  };
  const last = earlier.reduce(
    (max, { id }) => Math.max(max, Number(/^(?:a|oral)(\d+)/.exec(id)?.[1] ?? 0)),
    0,
  );
  const tag = tagOf(request);
  return rows
    .filter((row) => !earlier.some(({ id, login }) => login === row.login && id.endsWith(tag)))
    .map(({ subject, ...row }, i) => ({
      ...row,
      id: `a${last + 1 + i}${subject ? `-${subject}` : ''}${formatBasis(row, earlier, resultFor(row))}${tag}`,
    }));
}

/** The same mark gets the same id in each copy of the folder, so it counts once if two assistants import it. */
function withImportIds(rows: readonly NewAdjustment[], earlier: readonly Adjustment[]): RecordedAdjustment[] {
  const imported: RecordedAdjustment[] = earlier.filter(isImported);
  return rows.map(({ subject, ...row }) => {
    const { login, lab = subject, kind, value } = row;
    const all = imported.filter((one) => one.login === login);
    const own = all.filter((one) => packetLabOf(one) === lab).map(({ id }) => id);
    // The numbers order rows of one day, and a row for all labs must be in order with those of each lab.
    const related = all.filter((one) => subject !== undefined || one.lab === undefined || one.lab === lab);
    const number =
      1 + Math.max(own.length, ...related.filter(({ id }) => id.startsWith('oral')).map(idNumber));
    const recorded = {
      ...row,
      id: `oral${number}${subject ? `-${subject}` : ''}${tagOf([login, lab, kind, value, own.sort()], 12)}`,
    };
    imported.push(recorded);
    return recorded;
  });
}

function tagOf(value: unknown, length = 8): string {
  return `-${sha256(JSON.stringify(value)).slice(0, length)}`;
}

/** A group can have the login of a member as its name. `@login` then means only that member. */
export function memberName({ owner, members }: Pick<OwnerWork, 'owner' | 'members'>, login: string): string {
  return members.length > 1 && sameName(owner, login) ? `@${login}` : login;
}

/** The logins of a student, or of the members of a group. */
export function membersOf(book: Book, name: string, lab: string | undefined): readonly string[] {
  if (name.startsWith('@')) return [findStudent(book, name.slice(1)).login];
  const isNamed = ({ owner }: Book['work'][number]) => isCalled(owner, name);
  const group = book.work.find((one) => isNamed(one) && one.lab === lab);
  if (group !== undefined) return group.members;
  if (lab === undefined && book.work.some((one) => isNamed(one) && one.members.length > 1))
    throw new UsageError(`${name} is a group. Add its lab with --lab.`);
  return [findStudent(book, name).login];
}

function validate(book: Book, given: NewAdjustment): NewAdjustment {
  const student = findStudent(book, given.login);
  const errors = adjustmentErrors(given.kind, given.lab, given.value);
  for (const name of ['reason', 'by'] as const)
    if (given[name].trim() === '') errors.push(`"${name}" is missing`);
  errors.push(...timeErrors(given.at));
  if (given.lab !== undefined && !book.course.labs.some(({ id }) => id === given.lab))
    errors.push(`the course has no ${given.lab}`);
  if (given.kind === 'resit' && errors.length === 0) errors.push(...resitErrors(book, student.login, given));
  if (isSanction(given) && errors.length === 0) errors.push(...sanctionErrors(book, student.login, given));
  let { value } = given;
  if (given.kind === 'revoke') {
    const ids = book.adjustments.filter(({ login }) => login === student.login).map(({ id }) => id);
    // The tag can be left out.
    const matches = ids.includes(value) ? [value] : ids.filter((id) => id.startsWith(`${value}-`));
    if (matches.length === 0)
      errors.push(
        book.enrollment.questions.doubtIn('adjustments.csv', student.login) ??
          `${student.login} has no adjustment ${value} to revoke`,
      );
    if (matches.length > 1) errors.push(`${value} is ambiguous; use ${matches.join(' or ')}`);
    value = matches[0] ?? value;
  }
  if (errors.length > 0) throw new UsageError(`Invalid adjustment: ${errors.join('; ')}.`);
  return { ...given, value, login: student.login, reason: given.reason.trim(), by: given.by.trim() };
}
