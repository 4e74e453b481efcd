/** Turns the rows of `adjustments.csv` into records. */

import type { Adjustment } from '../../../../course/policy/adjustments.ts';
import type { Table } from '../../../../files/csv.ts';
import { byLogin } from '../../../lookup.ts';
import type { Cells, DecisionRecord } from '../records/records.ts';
import { recordFieldsIn, revokedIn } from '../records/records.ts';
import { hasTag, wereUnaware } from '../upgrade/adjustment-ids.ts';
import { ADJUSTMENTS } from './adjustment-rows.ts';
import { restOfDecision } from './attempts.ts';

export interface AdjustmentRecord extends DecisionRecord {
  readonly adjustment: Adjustment;
}

export function recordsOfAdjustments(adjustments: readonly Adjustment[], table: Table): AdjustmentRecord[] {
  const rows = new Map(table.rows.map((row) => [row.source, row]));
  const rowsOf = byLogin(adjustments);
  const isRevoked = revokedIn(adjustments.map((row) => ({ id: row.id, revokes: targetOf(row) })));
  // A typed row doesn't name the attempt that it belongs to.
  const wholeOf = new Map(
    adjustments.flatMap((row) =>
      restOfDecision(row, rowsOf(row.login)).map((part) => [part, row.id] as const),
    ),
  );
  return adjustments.map((adjustment) => {
    const { id, login, kind, value, by, at, source } = adjustment;
    const row = rows.get(source);
    const fields = row && recordFieldsIn(row);
    return {
      adjustment,
      id,
      table: ADJUSTMENTS,
      source,
      cells: cellsOfAdjustment(adjustment),
      value: `${kind} ${value}`,
      by,
      at,
      isTyped: !hasTag(id),
      revokes: targetOf(adjustment),
      state: isRevoked(id) ? 'revoked' : 'in force',
      ...(fields ?? {
        key: undefined,
        partOf: wholeOf.get(adjustment),
        settles: [],
        saw: (other: DecisionRecord & Partial<AdjustmentRecord>) =>
          other.key === undefined
            ? !(other.adjustment && wereUnaware(adjustment, other.adjustment, rowsOf(login)))
            : !hasTag(id),
      }),
    };
  });
}

function targetOf({ kind, value }: Adjustment): string | undefined {
  return kind === 'revoke' ? value : undefined;
}

export function cellsOfAdjustment(row: Omit<Adjustment, 'id' | 'source'>): Cells {
  const { login, lab = '', kind, value, reason, by, at, request, result = '', sheet = '' } = row;
  const answer =
    typeof request === 'object'
      ? {
          request: String(request.issue),
          requestchecksum: request.checksum,
          ispersonal: request.isPersonal ? 'yes' : '',
        }
      : { request: request ?? '' };
  return { login, lab, kind, value, reason, by, at, ...answer, result, sheet };
}
