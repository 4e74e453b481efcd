import type { Table, ValidationErrors } from '../../../../files/csv.ts';
import { NameMap } from '../../../names.ts';
import { CONFIRMATION_COLUMNS } from '../records/decided-tables.ts';
import { hasColumns, type KnownNames, parseLab, parseOwner, parseStudent } from './rows.ts';

/** Staff have seen an anomaly, which is named by its key, and the grade is right despite it. */
export type Confirmation = Readonly<Record<(typeof CONFIRMATION_COLUMNS)[number], string>>;

export function readConfirmations(table: Table, known: KnownNames, errors: ValidationErrors): Confirmation[] {
  if (!hasColumns(table, CONFIRMATION_COLUMNS, errors)) return [];
  return table.rows.flatMap((row): Confirmation[] => {
    // If two assistants created the file, a merge can repeat its header.
    if (row.cell('lab') === 'lab') return [];
    const lab = parseLab(row, known, errors);
    const login = parseStudent(row, known, errors);
    if (lab === undefined || login === undefined) return [];
    const { cell } = row;
    return [{ lab, login, anomaly: cell('anomaly'), reason: cell('reason'), by: cell('by'), at: cell('at') }];
  });
}

/** A row of `repositories.csv`: the repository to use instead of the one with the usual name. */
export interface AssignedRepository {
  readonly lab: string;
  readonly owner: string;
  readonly name: string;
  readonly source: string;
}

export function readAssignedRepositories(
  table: Table,
  known: KnownNames,
  errors: ValidationErrors,
): AssignedRepository[] {
  if (!hasColumns(table, ['lab', 'owner', 'repository'], errors)) return [];
  const seen = new NameMap<string>();
  return table.rows.flatMap((row): AssignedRepository[] => {
    const { source } = row;
    const lab = parseLab(row, known, errors);
    const owner = parseOwner(row, errors);
    const name = row.cell('repository');
    if (!/^[\w.-]+$/.test(name))
      errors.push(
        `${source}: "${name}" is not a repository name; write it without the organization, such as lab1-ada-2`,
      );
    if (lab === undefined || owner === undefined) return [];
    for (const what of [`owner ${owner}`, `repository ${name}`]) {
      const key = `${lab} ${what}`;
      if (seen.has(key))
        errors.push(`${source}: ${what} is already in ${seen.get(key)}; correct one of the two rows`);
      seen.set(key, source);
    }
    return [{ lab, owner, name, source }];
  });
}
