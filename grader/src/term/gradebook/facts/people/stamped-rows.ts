/** For which earlier row of the roster a row of another table was written. Staff's answer ends that link. */
import type { Row } from '../../../../files/csv.ts';
import { sha256 } from '../../../../files/hash.ts';
import type { Entry } from './people.ts';
import type { Folder } from './personal-rows.ts';

export interface PastEntry extends Entry {
  /** The stamps of the rows that named this student then, and may not name her now. */
  readonly rows: readonly string[];
}

const ANSWER = /^possible-rename roster-([0-9a-f]{12}) /;

/** What `confirmations.csv` stores once the rows of an earlier row of the roster are where they belong. */
export function answerKey(entry: PastEntry, old: string, next: string): string {
  return `possible-rename roster-${entryKey(entry)} ${old} ${next}`.toLowerCase();
}

export function isAnswer({ cell }: Row): boolean {
  return ANSWER.test(cell('anomaly'));
}

export function entryKey({ login, studentId, email, name, since }: PastEntry): string {
  return sha256(JSON.stringify([login.toLowerCase(), studentId, email, name, since])).slice(0, 12);
}

export function entriesByStamp(
  folder: Folder,
  entries: readonly PastEntry[],
): ReadonlyMap<string, PastEntry> {
  const withRows = entries.filter(({ rows }) => rows.length > 0);
  const answers = withRows.length === 0 ? [] : folder.table('confirmations.csv').rows;
  const answered = new Set(answers.map(({ cell }) => ANSWER.exec(cell('anomaly'))?.[1]));
  const open = withRows.filter((entry) => !answered.has(entryKey(entry)));
  return new Map(open.flatMap((entry) => entry.rows.map((stamp) => [stamp, entry] as const)));
}
