/** Turns the rows of a table into records, whether a command wrote them or staff typed them. */

import type { Row, ValidationErrors } from '../../../../files/csv.ts';
import { sha256 } from '../../../../files/hash.ts';
import { columnKey } from '../../../../files/headings.ts';
import { groupBy } from '../../../lookup.ts';
import { identifierIn } from '../people/student-column.ts';
import type { LogLine } from '../upgrade/decision-log.ts';
import type { Meaning } from './decided-tables.ts';
import { DECIDED_TABLES, meaningOf } from './decided-tables.ts';
import type { Cells, DecisionRecord } from './records.ts';
import { recordFieldsIn } from './records.ts';

export interface TableRecord extends DecisionRecord, Meaning {
  /** What the column `revokes` calls it: its id, or for a row without one `same row`, with a number from the second copy on. */
  readonly name: string;
  /** Rows in force with the same slot can't all count. */
  readonly slot: string;
  /** The line of an old term's log that has its author. */
  readonly line?: LogLine | undefined;
}

/** A record of which it isn't known yet whether it is in force. */
export type Unsettled = Omit<TableRecord, 'state'>;

export const SAME_ROW = 'same row';
const NAME = /^(same row( \d+)?|d\d+-[0-9a-f]{8}|[0-9a-f]{12}(-\d+)?)$/;

export function recordsOfRows(file: string, rows: readonly Row[], errors: ValidationErrors): Unsettled[] {
  const { header = [], details = [] } = DECIDED_TABLES[file] ?? {};
  const read = rows.map((row) => {
    const cells = cellsIn(row, header);
    const meaning = meaningOf(file, cells.login === '' ? { ...cells, login: identifierIn(row) } : cells);
    const fields = recordFieldsIn(row);
    return {
      row,
      meaning,
      fields,
      id: fields ? row.cell('id') : '',
      revokes: row.cell('revokes') || undefined,
    };
  });
  // Staff may start a new row from a copy of a recorded one. The original is the one that a revocation repeats, or else the first.
  const revoked = new Set(read.map(({ revokes, meaning }) => `${revokes} ${meaning.decision}`));
  const originals = new Map(
    [...groupBy(read, ({ id }) => id)].map(([id, same]) => [
      id,
      same.find(({ meaning }) => revoked.has(`${id} ${meaning.decision}`)) ?? same[0],
    ]),
  );
  const counts = new Map<string, number>();
  return read.flatMap((one): Unsettled | [] => {
    const { row, meaning, fields, id, revokes } = one;
    if (revokes !== undefined && !NAME.test(revokes))
      errors.push(
        `${row.source}: "${revokes}" in the column revokes is no id of a decision; if it is part of another cell, put quotes around that cell`,
      );
    const original = id === '' ? undefined : originals.get(id);
    if (original === one) {
      const recorded = { id, name: id, by: row.cell('by'), at: row.cell('at'), revokes, isTyped: false };
      const cells = { ...meaning.cells, ...cellsIn(row, details) };
      return { ...typedRecord(file, row.source, meaning, 1), ...fields, ...recorded, cells };
    }
    // A merge has repeated it.
    if (original?.meaning.decision === meaning.decision) return [];
    const typedRevokes = original === undefined ? revokes : undefined;
    const key = `${typedRevokes ?? ''}${meaning.decision}`;
    const copy = (counts.get(key) ?? 0) + 1;
    counts.set(key, copy);
    return typedRecord(file, row.source, meaning, copy, typedRevokes);
  });
}

function cellsIn(row: Row, columns: readonly string[]): Cells {
  return Object.fromEntries(columns.map((name) => [columnKey(name), row.cell(name)]));
}

export function typedRecord(
  table: string,
  source: string,
  meaning: Meaning,
  copy: number,
  revokes?: string,
): Unsettled {
  const { cells, matter, decision } = meaning;
  const id = sha256(`${revokes ?? ''}${decision}`).slice(0, 12) + (copy === 1 ? '' : `-${copy}`);
  return {
    ...meaning,
    id,
    name: revokes !== undefined ? id : copy === 1 ? SAME_ROW : `${SAME_ROW} ${copy}`,
    slot: DECIDED_TABLES[table]?.isExclusive?.(cells) ? matter : decision,
    table,
    source,
    by: cells.by ?? '',
    at: cells.at ?? '',
    isTyped: true,
    key: undefined,
    revokes,
    partOf: undefined,
    settles: [],
    // Whoever types a row sees the table. But an old copy of the table can also bring back what was revoked.
    saw: (other: DecisionRecord & Partial<Meaning>) =>
      other.key === undefined ||
      other.revokes === undefined ||
      other.revokes === id ||
      other.decision !== decision,
  };
}
