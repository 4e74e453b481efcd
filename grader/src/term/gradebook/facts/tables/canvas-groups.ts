/**
 * Reads Canvas's export of a group set as a table with the columns `group` and `login`.
 *
 * A row belongs to the student who has one of its ids. If the roster has none of them, the name and the login decide. A row that fits
 * no student or several is an error, because a guess could give a student the grade of another group.
 */
import { columnKey, type Row, type Table, type ValidationErrors } from '../../../../files/csv.ts';
import { plainId } from '../../../../files/numbers.ts';
import { groupBy } from '../../../lookup.ts';
import { idKey, nameKey } from '../people/identity.ts';
import { withCells } from '../people/student-column.ts';
import type { Account } from './collected.ts';
import type { Enrollment } from './enrollment.ts';
import type { Roster, Student } from './roster.ts';

/** Each column with its field in the roster. */
const IDS = [
  ['canvas_user_id', 'canvasId'],
  ['user_id', 'studentId'],
  ['login_id', 'sisLogin'],
] as const;
const GROUP_IDS = ['canvas_group_id', 'group_id'];

export function isCanvasExport({ columns }: Table): boolean {
  const has = (name: string): boolean => columns.includes(columnKey(name));
  return !has('group') && IDS.some(([column]) => has(column)) && ['group_name', ...GROUP_IDS].some(has);
}

interface People {
  readonly roster: Roster;
  readonly enrollment: Enrollment;
  readonly accounts: readonly Account[];
}

/** Leaves out the rows of students without a group or a login. */
export function fromCanvas(table: Table, people: People, errors: ValidationErrors): Table {
  const studentsIn = studentFinder(people.roster.students);
  const loginOf = (row: Row): string | undefined => {
    const found = studentsIn(row).map(({ login }) => login);
    if (found.length === 1) return found[0];
    if (found.length === 0) {
      const former = formerLogin(row, people);
      if (former !== undefined || hasNoLogin(row, people)) return former;
    }
    const who = row.cell('name') || idsIn(row).join(', ');
    errors.push(
      found.length === 0
        ? `${row.source}: "${who}" is not in the roster with these ids; correct the student's canvasId, studentId or sisLogin there, or export the groups again`
        : `${row.source}: "${who}" fits ${found.join(' and ')}; correct their ids in the roster, or give each their own canvasId there`,
    );
    return undefined;
  };
  const rows = withNames(table, people.roster).rows.flatMap((row): Row[] => {
    const group = groupIn(row, table);
    const login = group && (row.cell('login') || loginOf(row));
    if (!login) return [];
    const added: Record<string, string> = { group, login };
    return [{ ...row, cell: (column) => added[column] ?? row.cell(column) }];
  });
  return { ...table, columns: [...table.columns, 'group', 'login'], rows, unreadColumns: () => [] };
}

/** Canvas translates the headings `name` and `sections`, so the names are in the column that has one of the roster's, or else in the first. */
function withNames(table: Table, { students }: Roster): Table {
  const fixed = [...IDS.map(([column]) => column), ...GROUP_IDS, 'group_name', 'lab', 'login'].map(columnKey);
  const others = table.columns.filter((key) => key !== '' && !fixed.includes(key));
  const names = new Set(students.map(({ name }) => nameKey(name)));
  const heading =
    others.find((key) => table.rows.some((row) => names.has(nameKey(row.cell(key))))) ?? others[0];
  if (heading === undefined || table.columns.includes('name')) return table;
  return withCells(table, 'name', (row) => row.cell(heading));
}

/** Canvas's format lets a row give only the id of its group. */
function groupIn(row: Row, { rows }: Table): string {
  const column = GROUP_IDS.find((name) => row.cell(name) !== '');
  if (row.cell('group_name') !== '' || column === undefined) return row.cell('group_name');
  const named = rows.find((one) => one.cell(column) === row.cell(column) && one.cell('group_name') !== '');
  return named?.cell('group_name') ?? plainId(row.cell(column));
}

function studentFinder(students: readonly Student[]): (row: Row) => Student[] {
  const by = (column: string, field: keyof Student, keyOf = idKey) => {
    const index = groupBy(
      students.filter((one) => keyOf(one[field]) !== ''),
      (one) => keyOf(one[field]),
    );
    return (row: Row): readonly Student[] => index.get(keyOf(row.cell(column))) ?? [];
  };
  const byId = [...IDS.map(([column, field]) => by(column, field)), by('login_id', 'email')];
  const [byName, byLogin] = [by('name', 'name', nameKey), by('login_id', 'login')];
  return (row) => {
    const identified = new Set(byId.flatMap((find) => find(row)));
    const hasOtherName = byName(row).every((one) => !identified.has(one));
    if (identified.size > 0) return [...identified, ...(hasOtherName ? byName(row) : [])];
    const isPossible = (one: Student): boolean =>
      IDS.every(([column, field]) => !one[field] || !row.cell(column));
    const [named, loggedIn] = [byName(row).filter(isPossible), byLogin(row).filter(isPossible)];
    // A login tells namesakes apart. But a login on GitHub can also be another student's in Canvas.
    return loggedIn.some((one) => named.includes(one)) ? loggedIn : [...named, ...loggedIn];
  };
}

/** The login of a student whose row was deleted from the roster. */
function formerLogin(row: Row, { enrollment, accounts }: People): string | undefined {
  const ids = idsIn(row);
  const own = accounts.filter(({ studentId = '', email = '' }) =>
    [studentId, email].some((id) => ids.includes(idKey(id))),
  );
  return [...own.map(({ login }) => login), ...ids].find(enrollment.isFormer);
}

/** Canvas adds a test student to each course. Staff already hear of real students without a login. */
function hasNoLogin(row: Row, { roster }: People): boolean {
  const [name, ids] = [nameKey(row.cell('name')), idsIn(row)];
  return (
    name === nameKey('Test Student') ||
    roster.unlinked.some(
      (one) => nameKey(one.name) === name || one.keys.some((key) => ids.includes(idKey(key))),
    )
  );
}

function idsIn(row: Row): string[] {
  return IDS.flatMap(([column]) => idKey(row.cell(column)) || []);
}
