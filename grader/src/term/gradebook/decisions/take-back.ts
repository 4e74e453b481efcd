/** Takes decisions back by adding revocations. Revoking a revocation restores its target. */

import { traitsOfKind } from '../../../course/policy/adjustments.ts';
import { UsageError } from '../../../usage-error.ts';
import type { Book } from '../facts/book/book.ts';
import type { Decision } from '../facts/book/decisions.ts';
import { isRival } from '../facts/records/decided.ts';
import { FILE_EDITS } from '../facts/records/decided-tables.ts';
import type { Cells } from '../facts/records/records.ts';
import { ADJUSTMENTS } from '../facts/tables/adjustment-rows.ts';
import { redoEdit } from './file-edits.ts';
import type { Author, NewDecision, NewRow } from './record.ts';
import { record } from './record.ts';

/** The decision with this id. The tag can be left out. With `logins`, it must be about one of them. Throws `UsageError`. */
export function findDecision(book: Book, id: string, logins?: readonly string[]): Decision {
  const all = logins === undefined ? book.decisions.all : book.decisions.of(...logins);
  const exact = all.filter((one) => one.id === id);
  const [found, ...others] = exact.length > 0 ? exact : all.filter((one) => one.id.startsWith(`${id}-`));
  if (others.length > 0)
    throw new UsageError(`${id} is ambiguous; use ${[found, ...others].map((one) => one?.id).join(' or ')}.`);
  if (found !== undefined) return found;
  const doubt = logins?.flatMap((login) => book.enrollment.questions.doubtIn(ADJUSTMENTS, login) ?? [])[0];
  throw new UsageError(
    `${doubt ?? `${logins?.join(', ') ?? 'This term'} has no decision ${id} to revoke. The report lists the decisions with their ids`}.`,
  );
}

/** Revokes decisions with all their parts, and returns the ids of the revocations. Skips those that are revoked already. */
export function takeBack(book: Book, targets: readonly Decision[], reason: string, author: Author): string[] {
  const { decisions } = book;
  const taken = new Set<Decision>();
  const revocations = targets.map((target): NewDecision => {
    const open = takenWith(book, target).filter((one) => one.state !== 'revoked' && !taken.has(one));
    for (const one of open) taken.add(one);
    return open.map((one) => revocationOf(one, reason));
  });
  for (const one of [...taken].reverse()) {
    if (one.revokes !== undefined && decisions.withId(one.revokes) === undefined)
      throw new UsageError(`Nothing was changed: the row that ${one.id} revoked is gone. Enter it again.`);
    const { record: origin, isTakenBack } = decisions.originOf(one);
    if (origin.table === FILE_EDITS) redoEdit(book.folder, origin.cells, isTakenBack ? 'forward' : 'back');
  }
  return record(book, revocations, author);
}

/** The records that must be revoked so that a decision no longer counts. A remark on an attempt can be revoked alone. */
function takenWith({ decisions }: Book, target: Decision): Decision[] {
  if (traitsOfKind(target.adjustment?.kind).isRemark) return [target];
  const [main = target] = decisions.wholeOf(target);
  if (main.state === 'revoked') return [];
  // A merge can leave the same decision twice in a table.
  const isTwin = (other: Decision): boolean =>
    other.state !== 'revoked' &&
    other.revokes === main.revokes &&
    (main.revokes === undefined
      ? other.value === main.value && isRival(main, other)
      : other.partOf === undefined);
  return [
    ...new Set([main, ...decisions.on(main.cases).filter(isTwin)].flatMap((one) => decisions.wholeOf(one))),
  ];
}

/** The row that takes back one record. It repeats what it takes back, so that a reader of the table sees that. */
export function revocationOf(target: Decision, reason: string): NewRow {
  const { table, source, adjustment } = target;
  if (adjustment !== undefined)
    return {
      table,
      revokes: target,
      cells: { login: adjustment.login, kind: 'revoke', value: target.id, reason },
    };
  return { table, source, revokes: target, cells: { ...contentOf(target), reason } };
}

/** The cells of a record, without its author. */
export function contentOf({ cells: { by: _by, at: _at, ...cells } }: Decision): Cells {
  return cells;
}
