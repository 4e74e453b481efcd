/** The rows that are about a person. Pushes, and the tables that only say which of them count, belong to a login. */
import { parseLabId } from '../../../../course/policy/lab-id.ts';
import type { Row, Table } from '../../../../files/csv.ts';
import { sha256 } from '../../../../files/hash.ts';
import { ownerName } from '../../../names.ts';
import { idKey } from './identity.ts';
import { identifierIn } from './student-column.ts';

/** The private folder. */
export interface Folder {
  readonly path: string;
  /** The rows of a table that count. Its own reader reports its errors. */
  readonly table: (file: string) => Table;
}

/** For each table, the columns that tell the rows of one student apart. Staff can edit the others without a new decision on who is meant. */
const MATTERS = {
  'adjustments.csv': ['id'],
  'extensions.csv': ['lab'],
  'exemptions.csv': ['lab'],
  'marks.csv': [],
  'groups.csv': ['lab', 'group'],
  'submissions.csv': ['lab', 'repository', 'commit'],
  'left.csv': [],
} as const;
export type PersonalFile = keyof typeof MATTERS;
export const PERSONAL_FILES = Object.keys(MATTERS) as PersonalFile[];

export interface PersonalRow extends Pick<Row, 'source'> {
  /** The text in a column, unless it is `name`. */
  readonly cell: Row['cell'];
  readonly file: PersonalFile;
  /** The column that says for whom it counts. */
  readonly column: 'login' | 'owner';
  /** The login, id or address by which it names its student. */
  readonly name: string;
  /** What it is about, whoever the student is. */
  readonly matter: string;
  /** Finds the row again after the table was edited or sorted. */
  readonly stamp: () => string;
}

export function readPersonalRows(folder: Folder, file: PersonalFile): PersonalRow[] {
  const column = file === 'submissions.csv' ? 'owner' : 'login';
  const table = folder.table(file);
  if (!table.columns.includes(column)) return [];
  const counts = new Map<string, number>();
  return (column === 'owner' ? ofOneStudent(folder, table.rows) : table.rows).map((row) => {
    const name = row.cell(column) || identifierIn(row);
    const matter = MATTERS[file]
      .map((one) => (one === 'lab' ? parseLabId(row.cell(one)) : row.cell(one).toLowerCase()))
      .join('\0');
    const key = `${file}\0${idKey(name)}\0${matter}`;
    const count = counts.get(key) ?? 0;
    counts.set(key, count + 1);
    // The column of the login can have another heading, and is no second identifier then.
    const cell = (one: string): string => (row.cell(one) === name ? '' : row.cell(one));
    return {
      source: row.source,
      cell,
      file,
      column,
      name,
      matter,
      stamp: () => sha256(`${key}\0${count}`).slice(0, 12),
    };
  });
}

/** Uploads and entered work, without corrections of a push's time, and without the work of groups. */
function ofOneStudent(folder: Folder, rows: readonly Row[]): Row[] {
  const isPush = ({ cell }: Row): boolean => cell('commit') !== '' && cell('timeSource') !== 'staff';
  const pushed = new Set(rows.filter(isPush).map(({ cell }) => cell('commit')));
  const own = rows.filter(({ cell }) => !pushed.has(cell('commit')));
  const groups = own.length === 0 ? [] : folder.table('groups.csv').rows;
  const names = new Set(groups.map(({ cell }) => ownerName(cell('group')).toLowerCase()));
  return own.filter(({ cell }) => !names.has(cell('owner').toLowerCase()));
}
