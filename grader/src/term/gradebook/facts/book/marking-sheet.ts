/** Reads a row of the oral exam's marking sheet, and compares it with earlier imports. */
import type { Adjustment } from '../../../../course/policy/adjustments.ts';
import { byId } from '../../../../course/policy/recorded-order.ts';
import type { Row } from '../../../../files/csv.ts';
import { parseDecimal } from '../../../../files/numbers.ts';
import { parseDateOrTime } from '../../../../files/times.ts';
import { ORAL_KINDS, type OralResult } from '../tables/attempts.ts';
import type { Book } from './book.ts';

const OUTCOMES: ReadonlyMap<string, OralResult> = new Map([
  ['passed', 'passed'],
  ['not-passed', 'failed'],
  ['failed', 'failed'],
  ['absent', 'absent'],
]);

/** A row that has an outcome or points. It may be invalid. */
export interface Mark {
  readonly source: string;
  readonly packet: string;
  readonly lab: string;
  readonly owner: string;
  readonly login: string;
  /** Undefined if the cell is empty or invalid. */
  readonly outcome: OralResult | undefined;
  readonly points: string;
  /** A private note. */
  readonly reason: string;
  readonly comment: string;
  readonly by: string;
  readonly at: string;
}

export function markIn(book: Book, { cell, source }: Row): Mark | undefined {
  if (cell('outcome') === '' && cell('points') === '') return undefined;
  const packet = withLogin(book, cell('packet'));
  const [lab = '', owner = '', login = ''] = packet.split('/');
  return {
    source,
    packet,
    lab,
    owner,
    login,
    outcome: OUTCOMES.get(
      cell('outcome')
        .toLowerCase()
        .replace(/[\s_]+/g, '-'),
    ),
    points: parseDecimal(cell('points')) ?? cell('points'),
    reason: cell('reason'),
    comment: cell('comment'),
    by: cell('by'),
    at: parseDateOrTime(cell('at')).value ?? cell('at'),
  };
}

/** The name of a packet, in which staff may have written a student id. */
function withLogin({ enrollment: { ids }, isOwner }: Book, packet: string): string {
  return packet.replace(/^([^/]+)\/([^/]+)\/([^/]+)$/, (_, lab: string, owner: string, student: string) =>
    [lab, isOwner(lab, owner) ? owner : ids.loginFor(owner), ids.loginFor(student)].join('/'),
  );
}

/** What was imported from this row, in the order of the imports. A later import may have an earlier date. */
export function importsOf({ adjustments }: Book, { login, lab }: Mark): Adjustment[] {
  return adjustments.filter((one) => one.login === login && one.sheet === lab).sort(byId);
}

/** The last exam among `imports`, if it is the one that the row has. */
export function sameExam(imports: readonly Adjustment[], { outcome, at }: Mark): Adjustment | undefined {
  const last = imports.findLast(({ kind }) => kind.startsWith('oral-'));
  const isSame = outcome !== undefined && last?.kind === ORAL_KINDS[outcome] && (at === '' || at === last.at);
  return isSame ? last : undefined;
}
