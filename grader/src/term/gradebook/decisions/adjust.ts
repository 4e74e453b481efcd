import {
  type Adjustment,
  inForce,
  isSanction,
  notRevoked,
  traitsOfKind,
} from '../../../course/policy/adjustments.ts';
import type { DatedCourse } from '../../../course/policy/course.ts';
import { areOrderedByTime, idNumber, recordedAt } from '../../../course/policy/recorded-order.ts';
import { sha256 } from '../../../files/hash.ts';
import { UsageError } from '../../../usage-error.ts';
import { isCalled, sameName } from '../../names.ts';
import { type Book, findStudent, type OwnerWork, openBook } from '../facts/book/book.ts';
import { NO_RESULT, resultName } from '../facts/book/result-name.ts';
import { changeFolder } from '../facts/store/change.ts';
import { cellsOfAdjustment } from '../facts/tables/adjustment-records.ts';
import { ADJUSTMENTS, adjustmentErrors, isImported, timeErrors } from '../facts/tables/adjustment-rows.ts';
import { forLogin } from '../facts/tables/releases.ts';
import { withPoints } from '../grades/with-points.ts';
import type { NewRow } from './record.ts';
import { record, recordedWith } from './record.ts';
import { resitErrors, sanctionErrors } from './resit-errors.ts';
import { findDecision } from './take-back.ts';

/** An adjustment without an id. */
export type NewAdjustment = Omit<Adjustment, 'id' | 'source'>;

export type RecordedAdjustment = Omit<Adjustment, 'source'>;

export interface Recorded {
  readonly rows: readonly RecordedAdjustment[];
  /** What else staff should know, such as what happens to regrade requests. */
  readonly notes: readonly string[];
}

/**
 * Records adjustments, and returns them with their new ids. Throws `UsageError` and records nothing if one is invalid. A repeated call
 * with the same `key` adds nothing.
 */
export function adjust(
  folder: string,
  course: DatedCourse,
  given: readonly NewAdjustment[],
  key?: string,
): readonly RecordedAdjustment[] {
  return changeFolder(folder, () => {
    const book = openBook(folder, course);
    if (key !== undefined && recordedWith(book, key).length > 0) return [];
    const valid = given.map((one) => validate(book, one));
    const rows = withOneOutcome(book, valid).map((row) => ({ ...row, result: resultFor(book, row) }));
    const importId = importIds(book.adjustments);
    const decisions: NewRow[][] = [];
    rows.forEach((row, index) => {
      const cells = { ...cellsOfAdjustment(row), ...(isImported(row) && { id: importId(row) }) };
      const revokes = row.kind === 'revoke' ? book.decisions.withId(row.value) : undefined;
      // The texts and marks of an attempt follow it.
      if (!traitsOfKind(row.kind).isRemark || rows[index - 1]?.login !== row.login) decisions.push([]);
      decisions.at(-1)?.push({ table: ADJUSTMENTS, cells, revokes });
    });
    // Each row has its own author.
    const ids = record(book, decisions, { by: '', at: '', key });
    return rows.map((row, index) => ({ ...row, id: ids[index] ?? '' }));
  });
}

/**
 * An oral exam has one outcome. So if a failure would outlast a later pass in another lab, the one that is recorded second applies to
 * all labs, with its comment.
 */
function withOneOutcome(book: Book, rows: readonly NewAdjustment[]): NewAdjustment[] {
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
      ? { ...row, lab: undefined }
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

/** Points are given for the result that counts. Those of the marking sheet are for the exam. */
function resultFor(book: Book, row: NewAdjustment): string | undefined {
  const { kind, login, lab, value } = row;
  if (kind !== 'points' || lab === undefined || isImported(row)) return undefined;
  const { graded, release } = withPoints(book, login, lab, value);
  return graded ? resultName(graded) : forLogin(release?.results, login) && NO_RESULT;
}

/** The same mark gets the same id in each copy of the folder, so it counts once if two assistants import it. */
function importIds(earlier: readonly Adjustment[]): (row: NewAdjustment) => string {
  const imported: RecordedAdjustment[] = earlier.filter(isImported);
  return (row) => {
    const { login, lab, sheet, kind, value } = row;
    const all = imported.filter((one) => one.login === login);
    const own = all.filter((one) => one.sheet === sheet).map(({ id }) => id);
    // The numbers order rows of one day, and a row for all labs must be in order with those of each lab.
    const related = all.filter((one) => lab === undefined || one.lab === undefined || one.lab === lab);
    const number =
      1 + Math.max(own.length, ...related.filter(({ id }) => id.startsWith('oral')).map(idNumber));
    const tag = sha256(JSON.stringify([login, sheet, kind, value, own.sort()])).slice(0, 12);
    const id = `oral${number}${lab === undefined ? `-${sheet}` : ''}-${tag}`;
    imported.push({ ...row, id });
    return id;
  };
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
  if (errors.length > 0) throw new UsageError(`Invalid adjustment: ${errors.join('; ')}.`);
  const value = given.kind === 'revoke' ? findDecision(book, given.value, [student.login]).id : given.value;
  return { ...given, value, login: student.login, reason: given.reason.trim(), by: given.by.trim() };
}
