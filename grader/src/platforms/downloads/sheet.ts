/** The table in `--times`: Moodle's grading worksheet, or one with `login` and `submittedAt`. */
import { existsSync } from 'node:fs';
import { parseLabId } from '../../course/policy/lab-id.ts';
import { columnKey, type Row, readExactFile, requireTable } from '../../files/csv.ts';
import { normalized } from '../../plain-text.ts';
import { EMAIL_COLUMNS, ID_COLUMNS, identifierIn } from '../../term/gradebook/gradebook.ts';
import { UsageError } from '../../usage-error.ts';

/** A cell is empty if the table lacks its column. */
export interface SheetRow {
  readonly source: string;
  /** Moodle's id of the participant. */
  readonly id: string;
  readonly name: string;
  readonly email: string;
  /** Moodle's name of the group. */
  readonly group: string;
  /** A login, student id or group of ours. Empty in a worksheet. */
  readonly owner: string;
  readonly time: string;
  /** Undefined unless the table is a worksheet with this column. */
  readonly status: string | undefined;
  readonly isDraft: boolean;
  /** A worksheet belongs to one assignment. */
  readonly namesLab: boolean;
}

const MODIFIED = 'Last modified (submission)';

/** Leaves out the rows that name another lab. Throws `UsageError` if the table has no times that can be read. */
export function readSheet(path: string | undefined, lab: string): readonly SheetRow[] {
  if (path === undefined) return [];
  if (!existsSync(path)) throw new UsageError(`--times: there is no file ${path}.`);
  const { columns, rows } = requireTable(path, readExactFile);
  const has = (name: string): boolean => columns.includes(columnKey(name));
  const isWorksheet = has(MODIFIED);
  if (
    !isWorksheet &&
    !(has('submittedAt') && ['login', 'group', 'owner', ...ID_COLUMNS, ...EMAIL_COLUMNS].some(has))
  )
    throw new UsageError(
      `--times: ${path} has neither the column "${MODIFIED}" nor the columns login and submittedAt. If it is Moodle's worksheet in another language, switch Moodle to English and download it again. Nothing was collected.`,
    );
  const isNamed = ({ cell }: Row): boolean =>
    ['email address', 'login', 'owner'].some((name) => cell(name) !== '') ||
    !/^(participant \d+)?$/i.test(cell('full name'));
  if (isWorksheet && rows.length > 0 && !rows.some(isNamed))
    throw new UsageError(
      `--times: ${path} is anonymous. Choose "Reveal student identities" in Moodle, and download the worksheet and the submissions again. Nothing was collected.`,
    );
  return rowsOfLab(rows, lab).map(({ source, cells: [first = ''], cell }) => ({
    source,
    id: isWorksheet ? (/\D(\d+)$/.exec(cell('identifier') || first)?.[1] ?? '') : '',
    name: cell('full name'),
    email: cell('email address'),
    group: isWorksheet ? cell('group') : '',
    owner: cell('login') || cell('owner') || (isWorksheet ? '' : cell('group') || identifierIn({ cell })),
    time: cell(isWorksheet ? MODIFIED : 'submittedAt').replace(/^-$/, ''),
    status: isWorksheet && has('status') ? cell('status') : undefined,
    isDraft: /^(draft|reopened)/i.test(cell('status')),
    namesLab: isWorksheet || cell('lab') !== '',
  }));
}

/** If the column `lab` is used, each time needs a lab. The time of an earlier lab would make late work seem on time. */
function rowsOfLab(rows: readonly Row[], lab: string): readonly Row[] {
  const labOf = ({ cell }: Row): string | undefined =>
    /^lab\d+$/.exec(parseLabId(normalized(cell('lab'), 'NFKD')))?.[0];
  const hasTime = ({ cell }: Row): boolean => cell('submittedAt') !== '';
  if (!rows.some((row) => labOf(row) !== undefined || (hasTime(row) && row.cell('lab') !== ''))) return rows;
  const unclear = rows.find((row) => labOf(row) === undefined && hasTime(row));
  if (unclear !== undefined)
    throw new UsageError(
      `${unclear.source}: the column lab needs a lab's number, such as 3. Nothing was collected.`,
    );
  return rows.filter((row) => labOf(row) === lab);
}
