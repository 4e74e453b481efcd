import { manualPage } from '../../../../course/command-line.ts';
import type { Adjustment } from '../../../../course/policy/adjustments.ts';
import type { DatedCourse } from '../../../../course/policy/course.ts';
import { parseLabId } from '../../../../course/policy/lab-id.ts';
import type { Row, Table, ValidationErrors } from '../../../../files/csv.ts';
import { byOwner, once } from '../../../lookup.ts';
import { ownerName, sameName } from '../../../names.ts';
import { PrivateFolderError, requireValid } from '../../folder/folder-errors.ts';
import { isArchive } from '../../folder/folder-format.ts';
import { hasRoster } from '../../folder/location.ts';
import { misnamedAdvice } from '../../folder/misnamed-files.ts';
import { withCells } from '../people/student-column.ts';
import type { DecidedTable } from '../records/decided.ts';
import { readDecidedTable } from '../records/decided.ts';
import { DECIDED_TABLES } from '../records/decided-tables.ts';
import type { DecisionRecord } from '../records/records.ts';
import type { ListResults, ResultFolder } from '../results/results.ts';
import { readWaivers, type Waiver } from '../results/waivers.ts';
import type { AdjustmentRecord } from '../tables/adjustment-records.ts';
import { recordsOfAdjustments } from '../tables/adjustment-records.ts';
import { ADJUSTMENTS, readAdjustments } from '../tables/adjustment-rows.ts';
import { isRecordColumn } from '../tables/append.ts';
import { fromCanvas, isCanvasExport } from '../tables/canvas-groups.ts';
import { type Collected, readCollected, type Search } from '../tables/collected.ts';
import {
  type AssignedRepository,
  type Confirmation,
  readAssignedRepositories,
  readConfirmations,
} from '../tables/decisions.ts';
import { type Enrollment, loginIn, readEnrollment } from '../tables/enrollment.ts';
import type { ExtensionRow } from '../tables/extensions.ts';
import { EXTENSIONS, parseGrant, readExtensions } from '../tables/extensions.ts';
import { placeholderGroups, readGroups } from '../tables/groups.ts';
import { type Marks, readMarks } from '../tables/marks.ts';
import { isGroupLab, type Owner, ownersOf, unknownOwner } from '../tables/owners.ts';
import { forLogin, type Release, readReleases } from '../tables/releases.ts';
import { currentName, withCurrentLogins } from '../tables/renames.ts';
import { type Roster, readRoster } from '../tables/roster.ts';
import { overruledGroups, rosterGroups } from '../tables/roster-groups.ts';
import { type ChoiceRow, type KnownNames, readChoices, readExemptions } from '../tables/rows.ts';
import { readSubmissions, type SubmissionRow } from '../tables/submissions.ts';
import { titlesOfStudents } from '../tables/title-rows.ts';
import { waiversOfOldFolder } from '../upgrade/waivers.ts';
import { authorsOfWork } from './authors.ts';
import { withKeptGroups } from './kept-groups.ts';

/** Columns that the exports of GitHub Classroom always have. */
const OF_CLASSROOM =
  /^(github_id$|assignment_|starter_code_|student_repository_|submission_timestamp$|points_a)/;

/** The files of the private folder, before they are matched with each other. The large ones are read on demand. */
export interface Facts {
  readonly folder: string;
  readonly course: DatedCourse;
  readonly roster: Roster;
  readonly groups: readonly Owner[];
  /** As `groups.csv` writes them. Platforms name uploads after these. */
  readonly groupTitles: readonly string[];
  /** The lab's groups come from a table without a column `lab`, so an edit for a later lab changes them too. */
  readonly hasGroupsForAllLabs: (lab: string) => boolean;
  readonly extensions: readonly ExtensionRow[];
  /** The standing extensions of students who left. Their partners keep that time. */
  readonly formerExtensions: readonly ExtensionRow[];
  readonly exemptions: ReturnType<typeof readExemptions>;
  readonly adjustments: readonly Adjustment[];
  readonly choices: readonly ChoiceRow[];
  /** Empty if there are `marksErrors`. Only final grades depend on marks, so these errors stop nothing else. */
  readonly marks: readonly Marks[];
  readonly marksErrors: ValidationErrors;
  readonly releases: readonly Release[];
  readonly waivers: readonly Waiver[];
  readonly enrollment: Enrollment;
  /** The ignored rows of students who left. */
  readonly formerRows: readonly {
    readonly login: string;
    readonly source: string;
    readonly group?: string;
  }[];
  /** As stored, with the names of that time. */
  readonly collected: Collected;
  /** With today's names. Those that were stored under today's name come first. */
  readonly searches: readonly Search[];
  readonly confirmations: readonly Confirmation[];
  readonly assigned: readonly AssignedRepository[];
  /** The records of all tables of decisions, also those that are revoked. */
  readonly readRecords: () => readonly (DecisionRecord & Partial<AdjustmentRecord>)[];
  readonly leftoverNotes: () => string[];
  /** A note for each table with columns that are ignored. */
  readonly unreadColumns: () => string[];
  /** Why groups in the roster are not used. */
  readonly groupNotes: () => string[];
  readonly isOwner: (lab: string, name: string) => boolean;
  /** Replaces a student id, or an earlier name of a student or group. */
  readonly withOwnerNow: <T extends Pick<Owner, 'lab' | 'owner'>>(row: T) => T;
  readonly readSubmissions: (errors: ValidationErrors) => readonly SubmissionRow[];
  readonly listResults: (errors: ValidationErrors) => readonly ResultFolder[];
}

export function openFacts(
  folder: string,
  course: DatedCourse,
  list: ListResults,
  errors: ValidationErrors,
): Facts {
  if (!hasRoster(folder)) {
    const advice =
      misnamedAdvice(folder, 'roster.csv') ??
      `Create it as described in ${manualPage('for-teachers/private-folder.md')}.`;
    throw new PrivateFolderError(`${folder} has no roster.csv. ${advice}`);
  }
  const tables = new Map<string, Table>();
  const decided = new Map<string, DecidedTable>();
  const decidedIn = (file: string): DecidedTable => decided.get(file) ?? readDecidedTable(folder, file, []);
  const tableOf = (file: string, found: ValidationErrors): Table => {
    const table = readDecidedTable(folder, file, found);
    decided.set(file, table);
    // Marks have their own note, and `collect` keeps the columns that staff add to submissions.
    if (file !== 'marks.csv' && file !== 'submissions.csv') tables.set(table.workbook ?? file, table);
    return table;
  };
  const roster = readRoster(tableOf('roster.csv', errors), errors);
  // Other files refer to students and groups, so their errors would only hide the cause.
  requireValid(folder, errors);
  const collected = readCollected(folder);
  const releases = readReleases(folder, course, errors);
  const waivers = [...readWaivers(folder), ...waiversOfOldFolder(folder)];
  const enrollment = readEnrollment(folder, course, roster, collected, releases, waivers, errors);
  const { students, renames, loginNow, isFormer, ids } = enrollment;
  const known = { course, students: enrollment.byLogin };
  type Parse<T> = (table: Table, names: KnownNames, errors: ValidationErrors) => T;
  const formerRows: Facts['formerRows'][number][] = [];
  const formerExtensions: ExtensionRow[] = [];
  const ofCurrentStudents = (file: string, typed: Table, found: ValidationErrors): Table => {
    found.push(...titlesOfStudents(typed, (name) => enrollment.byLogin.has(ids.loginFor(name))));
    const table = ids.withLogins(enrollment.questions.asMeant(file, typed), found);
    for (const row of table.rows.filter((one) => isFormer(loginIn(one)))) {
      const group = ownerName(row.cell('group')).toLowerCase();
      formerRows.push({ login: loginIn(row), source: row.source, group });
      const grant = file === EXTENSIONS ? parseGrant(row, known, []) : undefined;
      if (grant !== undefined && grant.lab === undefined)
        formerExtensions.push({ login: loginIn(row), ...grant });
    }
    return { ...table, rows: table.rows.filter((row) => !isFormer(loginIn(row))) };
  };
  const readStudentRows = <T>(file: string, parse: Parse<T>, found: ValidationErrors = errors): T =>
    parse(ofCurrentStudents(file, tableOf(file, found), found), known, found);

  requireValid(folder, errors);
  const written = tableOf('groups.csv', errors);
  const groupTable = isCanvasExport(written)
    ? fromCanvas(written, { roster, enrollment, accounts: collected.accounts }, errors)
    : written;
  tables.set(written.workbook ?? 'groups.csv', groupTable);
  const { groups: listed, titles: groupTitles } = readGroups(
    ofCurrentStudents('groups.csv', groupTable, errors),
    known,
    errors,
  );
  const inRoster = rosterGroups(course, roster, listed, () => tableOf('submissions.csv', []));
  const today = listed.concat(
    inRoster.groups.flatMap((group) => {
      for (const login of group.members.filter(isFormer))
        formerRows.push({ login: login.toLowerCase(), source: 'roster.csv', group: group.owner });
      const members = group.members.filter((login) => !enrollment.left.has(login.toLowerCase()));
      return members.length === 0 ? [] : { ...group, members };
    }),
  );
  // Its errors are reported below, with those of the other decisions.
  const confirmed = readConfirmations(readDecidedTable(folder, 'confirmations.csv', []), known, []);
  const groups = withKeptGroups(today, confirmed, enrollment);
  const releasesNow = renames.size === 0 ? releases : releases.map((one) => withCurrentLogins(one, loginNow));
  const isReleased = ({ lab, members }: Owner): boolean =>
    releasesNow.some(
      (one) => one.lab === lab && members.some((login) => !one.scores || forLogin(one.scores, login)),
    );
  // No one can correct an archive.
  if (!isArchive(folder)) errors.push(...placeholderGroups(groups, isReleased));
  const areGroupsValid = errors.length === 0;
  const ownersNamed = once(() => byOwner(ownersOf(course, students, groups)));
  const isOwner = (lab: string, name: string): boolean => ownersNamed()(lab, name).length > 0;
  const ownerFor = (lab: string, name: string): string => {
    const login = ids.loginFor(name);
    if (login === name) return name;
    // The number of a present or former group can also be a student id.
    const isGroup = [...groups, ...collected.searches].some(
      (one) => one.lab === lab && sameName(one.owner, name),
    );
    return isGroup || enrollment.isPlainName(name, lab) ? name : login;
  };
  const readOwnerRows = <T>(file: string, parse: Parse<T>): T => {
    const ownerIn = ({ cell }: Row): string => ownerFor(parseLabId(cell('lab')), cell('owner'));
    return parse(withCells(tableOf(file, errors), 'owner', ownerIn), known, errors);
  };
  const withOwnerNow: Facts['withOwnerNow'] = (row) => {
    const login = ownerFor(row.lab, row.owner);
    if (login !== row.owner) return withOwnerNow({ ...row, owner: login });
    if (!renames.has(row.owner) || isOwner(row.lab, row.owner)) return row;
    const name = currentName(renames, row.owner, (one) => isOwner(row.lab, one)) ?? loginNow(row.owner);
    return { ...row, owner: ownersNamed()(row.lab, name)[0]?.owner ?? name };
  };
  const hasOwner = ({ lab, owner, source }: ChoiceRow | AssignedRepository): boolean => {
    const name = owner.toLowerCase();
    if (known.students.has(name) || isOwner(lab, owner)) return true;
    // A group that was collected and has no members now is not a typo.
    const wasCollected = collected.searches.some((one) => one.lab === lab && sameName(one.owner, name));
    if (wasCollected || formerRows.some(({ group }) => group === name) || isFormer(name))
      formerRows.push({ login: name, source });
    else if (areGroupsValid) errors.push(`${source}: ${unknownOwner(course, lab, owner)}`);
    return false;
  };
  const withBasis = (row: ChoiceRow): ChoiceRow => {
    const basis = decidedIn('choices.csv').records.find(({ source }) => source === row.source)?.cells.work;
    return basis ? { ...row, basis } : row;
  };
  const marksErrors: ValidationErrors = [];
  const readValidMarks = (): Marks[] => {
    const marks = readStudentRows('marks.csv', readMarks, marksErrors);
    return marksErrors.length === 0 ? marks : [];
  };
  const labs = course.labs.map(({ id }) => id);
  const age = ({ lab, owner }: Search): number => (isOwner(lab, owner) ? 0 : 1);
  const membersOf = (name: string, lab: string | undefined): readonly string[] | undefined => {
    const isCalled = (group: Pick<Owner, 'lab' | 'owner'>): boolean =>
      group.lab === (lab ?? group.lab) &&
      sameName(group.owner, withOwnerNow({ ...group, owner: ownerName(name) }).owner);
    const wasGroup = (): boolean =>
      formerRows.some(({ group }) => group === ownerName(name).toLowerCase()) ||
      authorsOfWork({ folder, course, enrollment, searches: collected.searches, withOwnerNow }).some(
        (one) => isCalled(one) && !known.students.has(one.owner),
      );
    return groups.find(isCalled)?.members ?? (wasGroup() ? [] : undefined);
  };
  const extensions = readStudentRows(EXTENSIONS, (table) => readExtensions(table, known, membersOf, errors));
  const exemptions = readStudentRows('exemptions.csv', readExemptions);
  const adjustments = readStudentRows(ADJUSTMENTS, readAdjustments);
  return {
    folder,
    course,
    roster: { ...roster, students },
    groups,
    groupTitles,
    hasGroupsForAllLabs: (lab) =>
      written.columns.includes('lab')
        ? inRoster.groups.some((one) => one.lab === lab)
        : isGroupLab(course, lab),
    extensions,
    formerExtensions,
    exemptions,
    adjustments,
    choices: readOwnerRows('choices.csv', readChoices).map(withBasis).map(withOwnerNow).filter(hasOwner),
    marks: readValidMarks(),
    marksErrors,
    confirmations: readStudentRows('confirmations.csv', readConfirmations),
    assigned: readOwnerRows('repositories.csv', readAssignedRepositories).map(withOwnerNow).filter(hasOwner),
    releases: releasesNow,
    waivers,
    enrollment,
    formerRows,
    collected,
    searches: [...collected.searches].sort((a, b) => age(a) - age(b)).map(withOwnerNow),
    readRecords: () => [
      ...Object.keys(DECIDED_TABLES).flatMap((file) => decidedIn(file).records),
      ...recordsOfAdjustments(adjustments, decidedIn(ADJUSTMENTS)),
    ],
    leftoverNotes: () => Object.keys(DECIDED_TABLES).flatMap((file) => decidedIn(file).leftoverNotes),
    unreadColumns: () =>
      [...tables].flatMap(([file, table]) => {
        const { rows } = enrollment.questions.asMeant(file, table);
        const names = rows.every((row) => isFormer(ids.loginFor(loginIn(row))))
          ? []
          : (table.unreadColumns?.() ?? []).filter(
              (name) => !OF_CLASSROOM.test(name) && !isRecordColumn(file, name),
            );
        return names.length === 0 ? [] : [`${file}: these columns are not used: ${names.join(', ')}`];
      }),
    groupNotes: () => {
      // The roster has today's groups, which may have changed since a release.
      const current = listed.filter(({ lab }) => releases.every((one) => one.lab !== lab));
      return [...inRoster.notes, ...overruledGroups({ ...roster, students }, current)];
    },
    isOwner,
    withOwnerNow,
    readSubmissions: (found) =>
      readSubmissions(tableOf('submissions.csv', found), known, found).map(withOwnerNow),
    listResults: (found) => list(folder, labs, found).map(withOwnerNow),
  };
}

/** Reads the submissions and all results now. */
export function readAll(facts: Facts, errors: ValidationErrors): Facts {
  const rows = facts.readSubmissions(errors);
  const folders = facts.listResults(errors).map(({ lab, owner, read }): ResultFolder => {
    const graded = read(errors);
    return { lab, owner, read: () => graded };
  });
  return { ...facts, readSubmissions: () => rows, listResults: () => folders };
}
