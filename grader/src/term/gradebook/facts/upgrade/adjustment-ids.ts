/** Up to version 12, the id of an adjustment had its other fields, as in `a7-request5-3fa9-personal-n2-for59x3fa9c1-0123abcd`. */

import type { Adjustment } from '../../../../course/policy/adjustments.ts';
import { byId, isInSequence } from '../../../../course/policy/recorded-order.ts';
import { isOldOralImport } from '../../../../files/formats/gradebook.ts';

const REQUEST = /^a\d+-(?:(norequest)|request(\d+)-([0-9a-f]{4})(-personal)?)-/;
const TURN = /-n(\d+)(?:-for(\d+x[0-9a-f]{6}))?-[0-9a-f]{8}$/;

export function fieldsInId({
  id,
  lab,
  reason,
}: Pick<Adjustment, 'id' | 'lab' | 'reason'>): Pick<Adjustment, 'request' | 'result' | 'sheet'> {
  const [, none, issue, checksum, personal] = REQUEST.exec(id) ?? [];
  const result = TURN.exec(id)?.[2];
  const imported = /^oral\d+(?:-(lab\d+))?(-\w+)?$/.exec(id);
  return {
    ...(none && { request: 'none' }),
    ...(issue && { request: { issue: Number(issue), checksum: `c${checksum}`, isPersonal: !!personal } }),
    ...(result && { result }),
    ...((imported || isOldOralImport(reason)) && { sheet: lab ?? imported?.[1] ?? '' }),
  };
}

/** Whether a command gave the id. */
export function hasTag(id: string): boolean {
  return /-[0-9a-f]{8,}$/.test(id);
}

/** Whether the authors of two such rows didn't know of each other. `all` has the student's rows. */
export function wereUnaware(a: Adjustment, b: Adjustment, all: readonly Adjustment[]): boolean {
  const [earlier = a, row = b] = [a, b].sort(byId);
  const turn = turnOf(row);
  if (turn === undefined || !isInSequence(earlier) || !isSameMatter(earlier, row)) return false;
  // A turn is higher than all that its author knew, and counts them.
  return (
    turn <= (turnOf(earlier) ?? 0) ||
    (turn < positionOf(row, all.filter(isInSequence)) && earlier.by !== row.by)
  );
}

/** Whether the turn of `row` shows that its author knew `earlier`. */
export function knewByTurn(row: Adjustment, earlier: Adjustment, all: readonly Adjustment[]): boolean {
  return isSameMatter(earlier, row) && (turnOf(row) ?? 0) >= positionOf(row, all);
}

/** How many decisions on the same matter the author knew, this one included. */
function turnOf({ id }: Adjustment): number | undefined {
  const turn = TURN.exec(id)?.[1];
  return turn === undefined ? undefined : Number(turn);
}

/** The turn that `row` has if its author knew all that come before it. */
function positionOf(row: Adjustment, rows: readonly Adjustment[]): number {
  return rows.filter((one) => isSameMatter(one, row) && byId(one, row) <= 0).length;
}

function isSameMatter(a: Adjustment, b: Adjustment): boolean {
  const matterOf = ({ lab, kind }: Adjustment): string => `${lab} ${kind.replace('not-', '')}`;
  return matterOf(a) === matterOf(b);
}
