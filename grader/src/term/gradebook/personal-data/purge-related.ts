/** What a purge deletes together with a row or a result: clones, uploads, notes and decisions. */

import { existsSync, realpathSync, statSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import { LAB_ID, parseLabId } from '../../../course/policy/lab-id.ts';
import type { Row } from '../../../files/csv.ts';
import { formatJson } from '../../../files/json.ts';
import { byOwner, groupBy } from '../../lookup.ts';
import { ownerName, sameName } from '../../names.ts';
import { People } from '../facts/people/people.ts';
import type { DecidedTable } from '../facts/records/decided.ts';
import { isCounting, readDecidedTable } from '../facts/records/decided.ts';
import { DECIDED_TABLES, meaningOf } from '../facts/records/decided-tables.ts';
import { readCollected } from '../facts/tables/collected.ts';
import { formatUploads, isNoteOf, readUploads } from '../facts/tables/uploads.ts';
import { formatLog, LOG_FILE, readLog } from '../facts/upgrade/decision-log.ts';
import { childrenOf } from './archive.ts';
import type { ResultDate } from './purge-dates.ts';

export interface RewrittenFile {
  /** The remaining text. */
  readonly text: string;
  /** The number of deleted rows. */
  readonly rows: number;
}

/** The clones of deleted submissions, except those that contain, or are in, a clone of another submission. */
export function unusedClones(folder: string, deleted: readonly Row[], all: readonly Row[]): string[] {
  const clonesOf = (rows: readonly Row[]) =>
    rows
      .map((row) => row.cell('repository'))
      .filter((repository) => repository !== '')
      .map((repository) => resolve(folder, repository))
      .filter((path) => existsSync(path));
  const kept = clonesOf(all.filter((row) => !deleted.includes(row))).map((path) => realpathSync(path) + sep);
  const isUsed = (path: string) => {
    const clone = realpathSync(path) + sep;
    return kept.some((other) => other.startsWith(clone) || clone.startsWith(other));
  };
  return clonesOf(deleted)
    .filter((path) => path.startsWith(folder + sep) && !isUsed(path))
    .map((path) => relative(folder, path));
}

/** All clones that `collect` has made. Those without a submission have no row that names them. */
export function collectedClones(folder: string): string[] {
  const namesIn = (path: string): string[] =>
    statSync(join(folder, path), { throwIfNoEntry: false })?.isDirectory() === true
      ? childrenOf(join(folder, path))
      : [];
  return namesIn('repositories')
    .filter((lab) => LAB_ID.test(lab))
    .flatMap((lab) => namesIn(join('repositories', lab)).map((name) => join('repositories', lab, name)))
    .filter((path) => path.endsWith('.git'));
}

/** All uploads that `collect` has copied, also those without an owner. */
export function uploadFolders(folder: string): string[] {
  const labs = new Set(readUploads(folder).uploads.map(({ lab }) => lab));
  return [...labs].filter((lab) => LAB_ID.test(lab)).map((lab) => join('uploads', lab));
}

/** Deletes the notes about deleted uploads. Uploads without an owner go with the last submission of their lab. */
export function withoutUploads(
  folder: string,
  deleted: readonly Row[],
  all: readonly Row[],
): RewrittenFile & { readonly paths: readonly string[] } {
  const { uploads, recipients, statuses } = readUploads(folder);
  const labsOf = (rows: readonly Row[]) => new Set(rows.map((row) => parseLabId(row.cell('lab'))));
  const remaining = labsOf(all.filter((row) => !deleted.includes(row)));
  const ended = [...labsOf(deleted)].filter((lab) => !remaining.has(lab));
  const kept = uploads.filter(
    (note) =>
      !ended.includes(note.lab) &&
      !deleted.some((row) => isNoteOf(note, { repository: row.cell('repository') })),
  );
  return {
    text: formatUploads({
      uploads: kept,
      recipients: recipients.filter(({ lab }) => !ended.includes(lab)),
      statuses: statuses?.filter(({ lab }) => !ended.includes(lab)),
    }),
    rows: uploads.length - kept.length,
    paths: uploadFolders(folder).filter((path) => ended.some((lab) => path === join('uploads', lab))),
  };
}

/** Deletes what `collect` noted about owners who lose all their submissions of a lab. */
export function withoutSearches(folder: string, deleted: readonly Row[], all: readonly Row[]): RewrittenFile {
  const { accounts, searches, access } = readCollected(folder);
  const known = accounts.map((account) => ({ ...account, name: '' }));
  const ids = new People(known, [], (name) => searches.some(({ owner }) => sameName(owner, name)));
  const indexOf = (rows: readonly Row[]) =>
    byOwner(
      rows.map((row) => ({
        lab: parseLabId(row.cell('lab')),
        owner: ownerName(ids.loginFor(row.cell('owner'))),
      })),
    );
  const [deletedOf, allOf] = [indexOf(deleted), indexOf(all)];
  const kept = searches.filter(
    ({ lab, owner }) => deletedOf(lab, owner).length < Math.max(1, allOf(lab, owner).length),
  );
  const used = access?.filter(({ name }) => kept.some(({ repository }) => repository?.name === name));
  return {
    text: formatJson({ accounts, searches: kept, access: used }),
    rows: searches.length - kept.length,
  };
}

/**
 * The sources of the rows that a table keeps. Revoked rows and their revocations go with the last row in force about their matter. If
 * there is none, they go once they are all old.
 */
export function rowsThatStay(
  { rows, records }: DecidedTable,
  isDeleted: ((row: Row) => boolean) | undefined,
  isOld: (at: string) => boolean,
): ReadonlySet<string> {
  const kept = new Set(rows.flatMap((row) => (isDeleted?.(row) ? [] : row.source)));
  for (const same of groupBy(records, ({ matter }) => matter).values()) {
    const stays = same.some(isCounting)
      ? same.some(({ source }) => kept.has(source))
      : same.some(({ at }) => at !== '' && !isOld(at));
    if (stays) for (const one of same) if (!isCounting(one)) kept.add(one.source);
  }
  return kept;
}

/** In an old term's log, the record of a row is deleted with the row. That of a removed row is deleted once all its lines are old. */
export function withoutDecisions(
  folder: string,
  deletedRows: ReadonlySet<string>,
  isOld: (at: string) => boolean,
): RewrittenFile {
  const log = readLog(folder);
  const rows = groupBy(
    Object.keys(DECIDED_TABLES)
      .flatMap((file) => readDecidedTable(folder, file, []).records)
      .filter(({ source }) => source !== LOG_FILE),
    ({ decision }) => decision,
  );
  const deleted = [...groupBy(log.lines, ({ table, row }) => meaningOf(table, row).decision)].flatMap(
    ([decision, lines]) =>
      (rows.get(decision)?.every(({ source }) => deletedRows.has(source)) ??
      lines.every(({ at }) => isOld(at)))
        ? lines
        : [],
  );
  return { text: formatLog(log.without(deleted)), rows: deleted.length };
}

/** Old adjustments. An adjustment and the rows that revoke it are deleted together, once all of them are old. */
export function oldCases(rows: readonly Row[], isOld: (row: Row) => boolean): ReadonlySet<Row> {
  const byId = new Map(rows.map((row) => [row.cell('id'), row]));
  const originalOf = (row: Row): Row => {
    const seen = new Set<Row>();
    let target = row;
    while (target.cell('kind') === 'revoke' && !seen.has(target)) {
      seen.add(target);
      target = byId.get(target.cell('value')) ?? target;
    }
    return target;
  };
  const kept = new Set(rows.filter((row) => !isOld(row)).map(originalOf));
  return new Set(rows.filter((row) => !kept.has(originalOf(row))));
}

/** Whether the chosen commit is deleted. */
export function isChoiceDeleted(
  row: Row,
  results: readonly ResultDate[],
  oldResults: readonly ResultDate[],
  oldSubmissions: readonly Row[],
): boolean {
  const commit = row.cell('commit').toLowerCase();
  const lab = parseLabId(row.cell('lab'));
  const isChosen = (one: ResultDate) => one.lab === lab && one.commit.startsWith(commit);
  const isDeleted =
    oldResults.some(isChosen) ||
    oldSubmissions.some((one) => one.cell('commit').toLowerCase().startsWith(commit));
  return commit !== '' && isDeleted && !results.some((one) => isChosen(one) && !oldResults.includes(one));
}
