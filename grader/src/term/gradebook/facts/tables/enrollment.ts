import type { Course } from '../../../../course/policy/course.ts';
import { parseLabId } from '../../../../course/policy/lab-id.ts';
import type { Row, Table, ValidationErrors } from '../../../../files/csv.ts';
import { once } from '../../../lookup.ts';
import { NameMap } from '../../../names.ts';
import { People } from '../people/people.ts';
import { Questions } from '../people/questions.ts';
import { leftNames, readRosterHistory } from '../people/roster-history.ts';
import { withCells } from '../people/student-column.ts';
import { readDecidedTable, tablesIn } from '../records/decided.ts';
import { nameStamp, type Waiver } from '../results/waivers.ts';
import { hasTag } from '../upgrade/adjustment-ids.ts';
import type { Collected } from './collected.ts';
import type { Release } from './releases.ts';
import { currentName, provenRenames, type Renames, readRenames } from './renames.ts';
import type { Roster, Student, Unlinked } from './roster.ts';
import { hasColumns } from './rows.ts';
import { titlesOfStudents } from './title-rows.ts';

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
  /** Like `isFormer`, but a row of `submissions.csv` is no proof, since that may be mistyped too. */
  readonly hasLeft: (login: string) => boolean;
  readonly ids: People;
  readonly questions: Questions;
  /** The logins that the roster has had. */
  readonly notedLogins: readonly string[];
  /** Whether a waiver says that this typed name is no student id: as an owner in `lab`, or else as a leaver or a new name. */
  readonly isPlainName: (name: string, lab?: string) => boolean;
  /** The rows of `left.csv` that have the id of a student who is still graded. */
  readonly unusedLeavers: readonly Row[];
}

export function readEnrollment(
  folder: string,
  course: Course,
  roster: Roster,
  { accounts }: Collected,
  releases: readonly Release[],
  waivers: readonly Waiver[],
  errors: ValidationErrors,
): Enrollment {
  const table = (file: string, found: ValidationErrors = errors): Table =>
    readDecidedTable(folder, file, found);
  const renamed = table('renames.csv');
  const history = readRosterHistory(tablesIn(folder), roster.students, accounts);
  const logins = once(
    () =>
      new Set([
        ...history.map(({ login }) => login.toLowerCase()),
        ...releases.flatMap(loginsOf),
        ...renamed.rows.map((row) => row.cell('old').toLowerCase()),
      ]),
  );
  const ids = new People(
    roster.students,
    history,
    (name) => logins().has(name),
    () => leftNames(tablesIn(folder)),
  );
  const questions = new Questions(tablesIn(folder), ids, history);
  const isPlainName = (name: string, lab?: string): boolean =>
    waivers.some(({ names }) => names?.includes(nameStamp(name, lab)));
  const loginFor = (name: string): string => {
    const login = ids.loginFor(name);
    return login !== name && isPlainName(name) ? name : login;
  };
  const written = readDecidedTable(folder, 'left.csv', errors);
  const isStudent = (name: string): boolean =>
    ids.holdersOf(name).length > 0 || ids.withLogin(name) !== undefined;
  errors.push(...[written, renamed].flatMap((one) => titlesOfStudents(one, isStudent)));
  const leavers = questions.asMeant('left.csv', written);
  // A command writes an id only for a student without a login. If she gets one, she is back.
  const entered = new Set(written.records.flatMap(({ isTyped, source }) => (isTyped ? [] : source)));
  const leaverIn = (row: Row): string =>
    entered.has(row.source) ? loginIn(row) : loginFor(loginIn(row)).toLowerCase();
  const left = new Set(hasColumns(leavers, ['login'], errors) ? leavers.rows.map(leaverIn) : []);
  const students = roster.students.filter(({ login }) => !left.has(login.toLowerCase()));
  const current = new NameMap(students.map((student) => [student.login, student]));
  const isCurrent = (login: string): boolean => current.has(login);
  const newNameIn = ({ cell }: Row): string => {
    const [name, login] = [cell('new'), loginFor(cell('new'))];
    // The number of a group can also be a student id.
    return login === name || table('groups.csv', []).rows.some((row) => row.cell('group') === name)
      ? name
      : login;
  };
  const renames = new NameMap([
    ...provenRenames(accounts, isCurrent),
    ...readRenames(withCells(renamed, 'new', newNameIn), errors),
  ]);
  const loginNow = (login: string): string => currentName(renames, login, isCurrent) ?? login.toLowerCase();
  const byLogin = new NameMap(current);
  for (const old of renames.keys()) {
    const student = current.get(loginNow(old));
    if (student !== undefined) byLogin.set(old, student);
  }
  // The readers of these tables report their errors.
  const everEnrolled = once(
    () =>
      new Set([
        ...left,
        ...accounts.map(({ login }) => login),
        ...releases.flatMap(loginsOf),
        // Commands check the login, and give their rows a tag.
        ...table('adjustments.csv', [])
          .rows.filter((row) => hasTag(row.cell('id')))
          .map(loginIn),
        ...table('confirmations.csv', []).rows.map(loginIn),
      ]),
  );
  const submitters = once(() => {
    const individual = course.labs.filter(({ work }) => work === 'individual').map(({ id }) => id);
    return new Set(
      table('submissions.csv', [])
        .rows.filter((row) => individual.includes(parseLabId(row.cell('lab'))))
        .map((row) => row.cell('owner').toLowerCase()),
    );
  });
  const isGoneFrom = (names: () => ReadonlySet<string>, login: string): boolean =>
    login !== '' &&
    !byLogin.has(login) &&
    currentName(renames, login, (name) => names().has(name)) !== undefined;
  const hasLeft = (login: string): boolean =>
    isGoneFrom(everEnrolled, login) || (!byLogin.has(login) && ids.isReplaced(login));
  const isFormer = (login: string): boolean => hasLeft(login) || isGoneFrom(submitters, login);
  const unusedLeavers = leavers.rows.filter(
    (row) =>
      !entered.has(row.source) && ids.holdersOf(loginIn(row)).some(isCurrent) && !logins().has(loginIn(row)),
  );
  const withoutLogin = roster.unlinked.filter(({ keys }) => !keys.some((key) => left.has(key)));
  const listedButLeft = roster.students.filter(({ login }) => !isCurrent(login));
  return {
    students,
    withoutLogin,
    listedButLeft,
    byLogin,
    renames,
    left,
    loginNow,
    isFormer,
    hasLeft,
    ids,
    questions,
    notedLogins: history.map(({ login }) => login.toLowerCase()),
    isPlainName,
    unusedLeavers,
  };
}

/** The roster at the time of a release. */
export function loginsOf({ scores = {}, held = [] }: Release): string[] {
  return [...Object.keys(scores), ...held];
}

export function loginIn(row: Row): string {
  return row.cell('login').toLowerCase();
}
