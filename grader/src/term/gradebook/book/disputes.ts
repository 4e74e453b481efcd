/** Rows of tables that contradict another decision, which their author didn't know. */
import { sameName } from '../../names.ts';
import { type DecidedRow, decisionOf, excludes, matterOf } from '../tables/decided.ts';
import type { LogLine } from '../tables/decision-log.ts';
import type { History } from './history.ts';

export interface Dispute {
  /** It counts for now. */
  readonly row: DecidedRow;
  /** Another row, or a removal. */
  readonly other: DecidedRow | LogLine;
}

export function disputesIn({ log, lines, rows: all }: History, owner: string): Dispute[] {
  // The order of the rows depends on who merged.
  const rows = all
    .filter(({ state }) => state !== 'leftover')
    .sort((a, b) => (decisionOf(a) < decisionOf(b) ? -1 : 1));
  // The later extension counts, and a member's choice before that of the group.
  const rankOf = (one: DecidedRow): string =>
    `${Number(!sameName(one.row.owner ?? '', owner))} ${decisionOf(one)}`;
  const contradicts = (row: DecidedRow, other: DecidedRow): boolean => {
    const [a, b] = [commitOf(row), commitOf(other)];
    const differ =
      a && b
        ? !a.startsWith(b) && !b.startsWith(a) && row.table === 'choices.csv'
        : matterOf(row) === matterOf(other) && decisionOf(row) !== decisionOf(other);
    if (!differ) return false;
    if (other.state === 'overruled') return excludes(row, other);
    const isOnce = row.table !== other.table || rankOf(row) > rankOf(other);
    return isOnce && !!row.added && !!other.added && log.areConcurrent(row.added, other.added);
  };
  return rows.flatMap((row): Dispute[] => {
    if (row.state !== 'counts') return [];
    const latest = log.latest(lines.filter((line) => log.isActive(line) && matterOf(line) === matterOf(row)));
    const removal =
      row.added && latest.includes(row.added)
        ? latest.find(({ change }) => change === 'remove')
        : row.removed;
    return [...rows.filter((other) => contradicts(row, other)), ...(removal ? [removal] : [])].map(
      (other) => ({ row, other }),
    );
  });
}

/** The submission that a decision wants to count. */
export function commitOf({ table, row, added }: DecidedRow): string | undefined {
  return table === 'choices.csv' ? row.commit?.toLowerCase() : added?.keeps;
}
