/** A new value in a table of decisions is a new row, together with the revocation of the old one. */

import { columnKey } from '../../../files/headings.ts';
import type { Book } from '../facts/book/book.ts';
import type { Decision } from '../facts/book/decisions.ts';
import { isRival } from '../facts/records/decided.ts';
import type { Cells } from '../facts/records/records.ts';
import type { NewDecision } from './record.ts';
import { contentOf, revocationOf } from './take-back.ts';

type Given = Readonly<Record<string, string | undefined>>;

/** A row, by its `source`. */
interface Stored {
  readonly source: string;
}

/** One decision for each row. */
export function newRows(table: string, rows: readonly Given[]): NewDecision[] {
  return rows.map((row) => [{ table, cells: cellsOf(row) }]);
}

/** One decision for each row that is removed. */
export function removals(book: Book, table: string, old: readonly Stored[], reason: string): NewDecision[] {
  return old.map((row) => rivalsOf(book, table, row).map((one) => revocationOf(one, reason)));
}

/** A row in place of the `old` ones. It keeps those cells of the first of them that it doesn't name. */
export function replacement(book: Book, table: string, old: readonly Stored[], row: Given): NewDecision {
  const replaced = old.flatMap((one) => rivalsOf(book, table, one));
  const [first] = replaced;
  const cells = { ...(first && contentOf(first)), ...cellsOf(row) };
  const revocations = replaced.map((one) => revocationOf(one, 'Replaced'));
  return [{ table, cells, source: first?.source }, ...revocations];
}

/** The record of a row that counts, and those that would count in its place. */
function rivalsOf(book: Book, table: string, { source }: Stored): Decision[] {
  const own = book.decisions.inRow(table, source);
  const rivals = book.decisions
    .on(own.cases)
    .filter(
      (one) => one !== own && one.state !== 'revoked' && one.revokes === undefined && isRival(own, one),
    );
  return [own, ...rivals];
}

function cellsOf(row: Given): Cells {
  return Object.fromEntries(
    Object.entries(row).flatMap(([name, text]) => (text === undefined ? [] : [[columnKey(name), text]])),
  );
}
