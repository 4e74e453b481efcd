/** The column of a table that says whom a row is about. */
import { basename } from 'node:path';
import {
  columnKey,
  type Row,
  readTableFile,
  type Table,
  type ValidationErrors,
} from '../../../../files/csv.ts';

/** Our heading for student ids, and those of Moodle and Canvas. */
export const ID_COLUMNS = ['studentId', 'ID number', 'SIS User ID'];
export const EMAIL_COLUMNS = ['email', 'email address'];
export const NAME_COLUMNS = ['name', 'full name', 'student'];
const FIRST_NAME_COLUMNS = ['first name', 'given name'];
const LAST_NAME_COLUMNS = ['last name', 'surname', 'family name'];
export const SPLIT_NAME_COLUMNS = [...FIRST_NAME_COLUMNS, ...LAST_NAME_COLUMNS];

const COLUMN_OF: Readonly<Record<string, string>> = {
  'adjustments.csv': 'login',
  'confirmations.csv': 'login',
  'exemptions.csv': 'login',
  'extensions.csv': 'login',
  'groups.csv': 'login',
  'left.csv': 'login',
  'marks.csv': 'login',
  'choices.csv': 'owner',
  'repositories.csv': 'owner',
  'submissions.csv': 'owner',
};

/** Reads a table of the private folder. Readers and writers find its column `login` or `owner` under other headings too. */
export function readTermTable(path: string, errors: ValidationErrors): Table {
  const table = readTableFile(path, errors);
  const column = COLUMN_OF[basename(path)];
  if (column === undefined || table.columns.includes(column)) return table;
  const heading = ['login', ...ID_COLUMNS, ...EMAIL_COLUMNS]
    .map(columnKey)
    .find((key) => table.columns.includes(key));
  if (heading === undefined) return table;
  return {
    ...withCells(table, column, (row) => row.cell(heading)),
    columns: table.columns.map((key) => (key === heading ? column : key)),
  };
}

export function studentIdIn(row: Pick<Row, 'cell'>): string {
  return ID_COLUMNS.map((column) => row.cell(column)).find(Boolean) ?? '';
}

/** What names the student of a row without a login. */
export function identifierIn(row: Pick<Row, 'cell'>): string {
  return studentIdIn(row) || (EMAIL_COLUMNS.map((column) => row.cell(column)).find(Boolean) ?? '');
}

/** The name of a row that has it in two columns. */
export function splitNameIn({ cell }: Pick<Row, 'cell'>): string {
  return [FIRST_NAME_COLUMNS, LAST_NAME_COLUMNS]
    .map((columns) => columns.map((column) => cell(column)).find(Boolean) ?? '')
    .join(' ')
    .trim();
}

/** Changes what is read in a column, but not what is written back. A row without a text is left out. */
export function withCells(table: Table, column: string, textOf: (row: Row) => string | undefined): Table {
  const rows = table.rows.flatMap((row): Row | [] => {
    const text = textOf(row);
    return text === undefined ? [] : { ...row, cell: (name) => (name === column ? text : row.cell(name)) };
  });
  return { ...table, rows };
}
