import { join } from 'node:path';
import type { DatedCourse } from '../../../../course/policy/course.ts';
import type { DueDates } from '../../../../course/policy/grades/assessment.ts';
import { dueDatesOf } from '../../../../course/policy/grades/due-dates.ts';
import type { Extension, StudentRecord } from '../../../../course/policy/grades/grades.ts';
import { passMarkOf } from '../../../../course/policy/pass-mark.ts';
import { now } from '../../../../files/times.ts';
import { UsageError } from '../../../../usage-error.ts';
import { byLogin, byOwner, once } from '../../../lookup.ts';
import { sameName } from '../../../names.ts';
import { validated } from '../../folder/folder-errors.ts';
import { fitText } from '../people/people.ts';
import { type Graded, type ListResults, listResults, type ResultFolder } from '../results/results.ts';
import type { Search } from '../tables/collected.ts';
import { type Owner, ownersOf } from '../tables/owners.ts';
import { type RegradeRequest, readRegradeRequests } from '../tables/regrades.ts';
import type { Student } from '../tables/roster.ts';
import type { SubmissionRow } from '../tables/submissions.ts';
import { contradictionsOf } from './contradictions.ts';
import { Decisions } from './decisions.ts';
import { type Facts, openFacts, readAll } from './facts.ts';
import { ignoredOf, notesOf, type Warning, warningsOf } from './notes.ts';
import { checkChoices, recordsOf } from './records.ts';
import { schedulesOf } from './schedules.ts';
import { unusedRows } from './unused-rows.ts';
import { matchResults, OwnerWork, type Submitted } from './work.ts';

export { PrivateFolderError } from '../../folder/folder-errors.ts';
export type { OwnerWork };

/** The validated contents of the private folder. */
export interface Book
  extends Omit<Facts, 'readSubmissions' | 'listResults' | 'readRecords' | 'leftoverNotes'> {
  /** When it was opened. */
  readonly now: string;
  readonly decisions: Decisions;
  /** In the order of the roster. */
  readonly students: readonly Student[];
  /** Ordered by lab and owner. */
  readonly work: readonly OwnerWork[];
  /** A student's work in each lab. Logins are written as in the roster. */
  readonly workOf: (login: string) => readonly OwnerWork[];
  /** With `lab`, the record has only the submissions of this lab. */
  readonly recordOf: (login: string, lab?: string) => StudentRecord;
  /** The book before any submission of a lab was chosen. */
  readonly withoutChoicesIn: (lab: string) => Book;
  /** The rows of `submissions.csv`. */
  readonly rowsOf: (lab: string, owner: string) => readonly SubmissionRow[];
  /** Those that staff typed, and that count for no one. */
  readonly unusedRows: () => readonly SubmissionRow[];
  /** With the time at which each ends, also if it is given in days or comes from a partner. */
  readonly extensionsOf: (login: string) => readonly Extension[];
  /** A student's dates, without reading her work. Days that staff forgave don't move the cutoff here. */
  readonly datesOf: (login: string, lab: string) => DueDates;
  /** The labs that staff release with `--early`. */
  readonly earlyLabs?: readonly string[];
  /** Open issues in the students' repositories. */
  readonly regradeRequests: readonly RegradeRequest[];
  /** What `collect` found, first under today's name and then under earlier ones. */
  readonly searchesOf: (lab: string, owner: string) => readonly Search[];
  /** The name in `repositories.csv`. */
  readonly assignedRepository: (lab: string, owner: string) => string | undefined;
  /** The name of the repository that staff assigned, or that `collect` found with the pattern `names`. */
  readonly repositoryOf: (lab: string, owner: string, names: string) => string | undefined;
  /** Problems of the private folder that need attention. */
  readonly warnings: () => readonly Warning[];
  /** Notes about rows of students who left, columns that are ignored, and facts that others overrule. */
  readonly ignored: () => readonly string[];
  /** Remarks about the private folder, including `ignored`. */
  readonly notes: () => readonly string[];
}

interface BookOptions {
  /** False before everything is graded, since the chosen submissions may not be graded yet. */
  readonly withChoices?: boolean;
  readonly results?: ListResults;
}

/**
 * Reads the whole private folder, without traces. Throws `PrivateFolderError` if it contains any error outside the marks, because
 * grades from incomplete data could be wrong.
 */
export function readBook(
  folder: string,
  course: DatedCourse,
  { withChoices = true, results = listResults }: BookOptions = {},
): Book {
  const facts = validated(folder, (errors) => readAll(openFacts(folder, course, results, errors), errors));
  const book = bookOf(facts, withChoices);
  const records = book.students.map(({ login }) => book.recordOf(login));
  validated(folder, (errors) => checkChoices(course, records, errors));
  return book;
}

/**
 * Like `readBook`, for commands about a few students or one lab. Submissions and results are read when they are first needed,
 * so using the book can throw `PrivateFolderError` too.
 */
export function openBook(
  folder: string,
  course: DatedCourse,
  { withChoices = true, results = listResults }: BookOptions = {},
): Book {
  const facts = validated(folder, (errors) => openFacts(folder, course, results, errors));
  const book = bookOf(facts, withChoices);
  const recordOf = (login: string, lab?: string): StudentRecord => {
    const record = book.recordOf(login, lab);
    validated(folder, (errors) => checkChoices(course, [record], errors));
    return record;
  };
  return { ...book, recordOf };
}

function bookOf(facts: Facts, withChoices: boolean): Book {
  const { folder, course, roster, groups, searches, withOwnerNow } = facts;
  const rows = once(() => validated(folder, facts.readSubmissions));
  const folders = once(() => validated(folder, facts.listResults));
  const index = once(() => ({ rowsOf: byOwner(rows()), foldersOf: byOwner(folders()) }));
  const resultsIn = (some: readonly ResultFolder[]): Graded[] =>
    validated(folder, (errors) => some.flatMap(({ read }) => read(errors)));
  const owners = ownersOf(course, roster.students, groups);
  const decisions = new Decisions(facts, owners);
  const readWork = ({ lab, owner, members }: Owner): Submitted =>
    matchResults(
      resultsIn(index().foldersOf(lab, owner)),
      index().rowsOf(lab, owner),
      passMarkOf(course, lab),
      decisions.of(...members).filter((one) => one.lab === lab && one.table === 'submissions.csv'),
    );
  const work = owners.map((owner) => new OwnerWork(owner, readWork));
  const membershipsOf = byLogin(work.flatMap((one) => one.members.map((login) => ({ login, one }))));
  const workOf = (login: string): OwnerWork[] => membershipsOf(login).map(({ one }) => one);
  const codeByLab = new Map(
    course.labs.map(({ id }) => [
      id,
      once(() => [
        ...rows().flatMap(({ lab, codeHash, submittedAt }) =>
          lab === id ? { code: codeHash, at: submittedAt } : [],
        ),
        ...resultsIn(folders().filter(({ lab }) => lab === id)).map(({ grading }) => ({
          code: grading.hashes.syntax,
          at: grading.timeSource === 'commit-unverified' ? undefined : grading.submittedAt,
        })),
      ]),
    ]),
  );
  const openedAt = now();
  const scheduleOf = schedulesOf(facts, openedAt);
  const recordWith = recordsOf(
    withChoices ? facts : { ...facts, choices: [] },
    scheduleOf,
    (lab) => codeByLab.get(lab)?.() ?? [],
  );
  const ignored = (): string[] => [
    ...ignoredOf(facts),
    ...contradictionsOf(facts, rows()),
    ...facts.leftoverNotes(),
  ];
  const unused = once(() => unusedRows(facts, rows()));
  const searchesOf = byOwner(searches);
  const assignedTo = byOwner(facts.assigned);
  const assignedRepository: Book['assignedRepository'] = (lab, owner) => assignedTo(lab, owner)[0]?.name;
  return {
    ...facts,
    now: openedAt,
    decisions,
    students: roster.students,
    work,
    workOf,
    recordOf: (login, lab) =>
      recordWith(
        login,
        workOf(login).filter((one) => lab === undefined || one.lab === lab),
      ),
    withoutChoicesIn: (lab) =>
      bookOf({ ...facts, choices: facts.choices.filter((row) => row.lab !== lab) }, withChoices),
    rowsOf: (lab, owner) => index().rowsOf(lab, owner),
    unusedRows: unused,
    extensionsOf: (login) => scheduleOf(login).extensions,
    datesOf: (login, lab) => dueDatesOf(course, lab, scheduleOf(login)),
    regradeRequests: readRegradeRequests(folder).map(withOwnerNow),
    searchesOf,
    assignedRepository,
    repositoryOf: (lab, owner, names) =>
      assignedRepository(lab, owner) ??
      searchesOf(lab, owner).find((one) => one.names === names && one.repository !== undefined)?.repository
        ?.name,
    warnings: once(() => warningsOf(facts, unused())),
    ignored,
    notes: once(() => [...ignored(), ...notesOf(facts, work, rows(), resultsIn(folders()))]),
  };
}

/** Finds a student by login, student id or address. Throws `UsageError` if there is none, or if two students may be meant. */
export function findStudent({ folder, students, enrollment: { ids } }: Book, name: string): Student {
  const withLogin = (login: string): Student | undefined =>
    students.find((one) => sameName(one.login, login));
  const [exact = '', rival] = ids.exactHoldersOf(name);
  const student = withLogin(ids.loginFor(name)) ?? (rival === undefined ? withLogin(exact) : undefined);
  if (student !== undefined) return student;
  const holders = ids.holdersOf(name);
  throw new UsageError(
    holders.length > 1
      ? `"${name}" ${fitText(name, holders)}. Use the login instead.`
      : `"${name}" is not in the roster ${join(folder, 'roster.csv')}.`,
  );
}
