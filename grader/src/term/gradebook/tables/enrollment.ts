import type { Course } from '../../../course/policy/course.ts';
import type { Row, Table, ValidationErrors } from '../../../files/csv.ts';
import { once } from '../../lookup.ts';
import { NameMap } from '../../names.ts';
import type { Collected } from './collected.ts';
import { readDecidedTable } from './decided.ts';
import type { Release } from './releases.ts';
import { currentName, provenRenames, type Renames, readRenames } from './renames.ts';
import type { Roster, Student, Unlinked } from './roster.ts';
import { hasColumns, parseLabId } from './rows.ts';

/** Who is in the course now, and who was. Logins are in lowercase. */
export interface Enrollment {
  readonly students: readonly Student[];
  /** Those in the roster who have no login, and have not left. */
  readonly withoutLogin: readonly Unlinked[];
  /** Those in both the roster and `left.csv`. */
  readonly listedButLeft: readonly Student[];
  /** By current and earlier logins. */
  readonly byLogin: NameMap<Student>;
  readonly renames: Renames;
  /** The logins in `left.csv`. */
  readonly left: ReadonlySet<string>;
  readonly loginNow: (login: string) => string;
  /** False for a login that was never in the course, which is probably mistyped. */
  readonly isFormer: (login: string) => boolean;
}

export function readEnrollment(
  folder: string,
  course: Course,
  roster: Roster,
  { accounts }: Collected,
  releases: readonly Release[],
  errors: ValidationErrors,
): Enrollment {
  const table = (file: string, found: ValidationErrors = errors): Table =>
    readDecidedTable(folder, file, found);
  const leavers = table('left.csv');
  const left = new Set(hasColumns(leavers, ['login'], errors) ? leavers.rows.map(loginIn) : []);
  const students = roster.students.filter(({ login }) => !left.has(login.toLowerCase()));
  const current = new NameMap(students.map((student) => [student.login, student]));
  const isCurrent = (login: string): boolean => current.has(login);
  const renames = new NameMap([
    ...provenRenames(accounts, isCurrent),
    ...readRenames(table('renames.csv'), errors),
  ]);
  const loginNow = (login: string): string => currentName(renames, login, isCurrent) ?? login.toLowerCase();
  const byLogin = new NameMap(current);
  for (const old of renames.keys()) {
    const student = current.get(loginNow(old));
    if (student !== undefined) byLogin.set(old, student);
  }
  // The readers of these tables report their errors.
  const everEnrolled = once(() => {
    const individual = course.labs.filter(({ work }) => work === 'individual').map(({ id }) => id);
    return new Set([
      ...left,
      ...accounts.map(({ login }) => login),
      ...releases.flatMap(loginsOf),
      // Commands check the login, and give their rows a tag.
      ...table('adjustments.csv', [])
        .rows.filter((row) => /-[0-9a-f]{8,}$/.test(row.cell('id')))
        .map(loginIn),
      ...table('confirmations.csv', []).rows.map(loginIn),
      ...table('submissions.csv', [])
        .rows.filter((row) => individual.includes(parseLabId(row.cell('lab'))))
        .map((row) => row.cell('owner').toLowerCase()),
    ]);
  });
  const isFormer = (login: string): boolean =>
    login !== '' &&
    !byLogin.has(login) &&
    currentName(renames, login, (name) => everEnrolled().has(name)) !== undefined;
  const withoutLogin = roster.unlinked.filter(({ keys }) => !keys.some((key) => left.has(key)));
  const listedButLeft = roster.students.filter(({ login }) => !isCurrent(login));
  return { students, withoutLogin, listedButLeft, byLogin, renames, left, loginNow, isFormer };
}

/** The roster at the time of a release. */
export function loginsOf({ scores = {}, held = [] }: Release): string[] {
  return [...Object.keys(scores), ...held];
}

export function loginIn(row: Row): string {
  return row.cell('login').toLowerCase();
}
