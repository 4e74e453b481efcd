/** A decision is a row of a table. These columns make it a record, and a row that staff type leaves them empty. */

import type { Row } from '../../../../files/csv.ts';
import { groupBy } from '../../../lookup.ts';

export const RECORD_COLUMNS = ['revokes', 'id', 'by', 'at', 'partOf', 'saw', 'settles', 'key'] as const;

export const CASE_SEPARATOR = ' | ';

/** In `revokes`, for a target whose row is no longer in its table. */
export const NO_TARGET = 'gone';

/** The text of a row, by `columnKey`. */
export type Cells = Readonly<Record<string, string>>;

export interface DecisionRecord {
  /** A typed row without an id gets one from what it decides. */
  readonly id: string;
  readonly table: string;
  readonly source: string;
  /** What was decided. A revocation in a table other than `adjustments.csv` repeats the cells of its target. */
  readonly cells: Cells;
  /** Equal for records of a table that decide their case in the same way. */
  readonly value: string;
  /** Empty if the row doesn't say. */
  readonly by: string;
  readonly at: string;
  readonly isTyped: boolean;
  /** Identifies the form or command that wrote it, so that sending that again adds nothing. */
  readonly key: string | undefined;
  /** The id of the record that it takes back. */
  readonly revokes: string | undefined;
  /** The id of the record with which it is taken back. */
  readonly partOf: string | undefined;
  /** The other cases that it decides: those of the buttons that were offered beside its own. */
  readonly settles: readonly string[];
  /** Whether its author knew another record on its cases. */
  readonly saw: (other: DecisionRecord) => boolean;
  /** `overruled`: after a merge, a newer record has the only place that the table has for this matter. */
  readonly state: 'in force' | 'revoked' | 'overruled';
}

export type RecordFields = Pick<DecisionRecord, 'key' | 'partOf' | 'settles' | 'saw'>;

/** Undefined for a row that `record` didn't write. Staff may have columns of their own with the same names. */
export function recordFieldsIn({ cell }: Row): RecordFields | undefined {
  if (!/^k[0-9a-f]{12}$/.test(cell('key'))) return undefined;
  const seen = cell('saw').split(' ');
  return {
    key: cell('key'),
    partOf: cell('partOf') || undefined,
    settles: cell('settles').split(CASE_SEPARATOR).filter(Boolean),
    saw: ({ id }) => seen.includes(id),
  };
}

/** Returns a function that says whether a record is revoked. A revocation can itself be revoked. */
export function revokedIn(
  records: readonly Pick<DecisionRecord, 'id' | 'revokes'>[],
): (id: string) => boolean {
  const revocationsOf = groupBy(records, ({ revokes = '' }) => revokes);
  // Edited ids can form a circle.
  const isRevoked = (id: string, path: readonly string[]): boolean =>
    !path.includes(id) && (revocationsOf.get(id) ?? []).some((one) => !isRevoked(one.id, [...path, id]));
  return (id) => isRevoked(id, []);
}

/** The name of a case, such as `deadline ada lab3`. With fewer words, it stands for all cases that begin with them. */
export function caseName(...words: readonly (string | undefined)[]): string {
  return words.filter(Boolean).join(' ').toLowerCase();
}
