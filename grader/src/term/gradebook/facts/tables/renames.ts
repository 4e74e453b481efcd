import type { Table, ValidationErrors } from '../../../../files/csv.ts';
import { NameMap } from '../../../names.ts';
import type { Account } from './collected.ts';
import type { Release } from './releases.ts';
import { hasColumns, parseOwner } from './rows.ts';

/** The next name of a student or group, by the earlier one. All are in lowercase. */
export type Renames = NameMap<{ readonly to: string; readonly source?: string }>;

export function readRenames(table: Table, errors: ValidationErrors): Renames {
  const renames = new NameMap<{ to: string; source: string }>();
  if (!hasColumns(table, ['old', 'new'], errors)) return renames;
  for (const row of table.rows) {
    const [from, to] = [
      parseOwner(row, errors, 'old')?.toLowerCase(),
      parseOwner(row, errors, 'new')?.toLowerCase(),
    ];
    if (from === undefined || to === undefined) continue;
    const other = renames.get(from);
    if (other !== undefined && other.to !== to)
      errors.push(`${row.source}: ${from} is already renamed in ${other.source}; rename ${other.to} instead`);
    else renames.set(from, { to, source: row.source });
  }
  return renames;
}

/** The earlier logins of current students, as GitHub's ids prove them. */
export function provenRenames(accounts: readonly Account[], isCurrent: (login: string) => boolean): Renames {
  const current = new Map(
    accounts.filter(({ login }) => isCurrent(login)).map(({ id, login }) => [id, login]),
  );
  return new NameMap(
    accounts.flatMap(({ id, login, renamedTo }) => {
      const to = id === undefined ? undefined : (current.get(id) ?? renamedTo?.toLowerCase());
      return to === undefined || isCurrent(login) ? [] : [[login, { to }] as const];
    }),
  );
}

/** Follows renames up to a name that is in use, and returns it in lowercase. */
export function currentName(
  renames: Renames,
  name: string,
  isCurrent: (name: string) => boolean,
): string | undefined {
  let next: string | undefined = name.toLowerCase();
  // A student can return to an earlier login, so there can be cycles.
  for (let steps = 0; next !== undefined && steps <= renames.size; steps++) {
    if (isCurrent(next)) return next;
    next = renames.get(next)?.to;
  }
  return undefined;
}

export function withCurrentLogins(release: Release, loginNow: (login: string) => string): Release {
  const { held, scores, results, details } = release;
  const renamed = <T>(byLogin: Record<string, T>): Record<string, T> =>
    Object.fromEntries(Object.entries(byLogin).map(([login, value]) => [loginNow(login), value]));
  return {
    ...release,
    ...(held && { held: held.map(loginNow) }),
    ...(scores && { scores: renamed(scores) }),
    ...(results && { results: renamed(results) }),
    ...(details && { details: renamed(details) }),
  };
}
