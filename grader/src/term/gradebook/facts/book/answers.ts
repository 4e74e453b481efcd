import type { AnsweredRequest } from '../../../../course/policy/adjustments.ts';
import { type Adjustment, inForce } from '../../../../course/policy/adjustments.ts';
import { sha256 } from '../../../../files/hash.ts';
import { sameName } from '../../../names.ts';
import { isImported } from '../tables/adjustment-rows.ts';
import type { RegradeRequest } from '../tables/regrades.ts';
import type { Book, OwnerWork } from './book.ts';
import { adjustmentsOf } from './rows-of.ts';

/** Points that staff gave to one or more students at once. */
export interface GivenPoints extends Pick<Adjustment, 'value' | 'reason'> {
  /** Of its adjustments. */
  readonly ids: readonly string[];
  /** Only such a decision may be shown where all members can read it. */
  readonly isForAll: boolean;
}

/** How an adjustment names a request. The letter keeps a spreadsheet from reading the checksum as a number. */
export function answerTo(
  { course }: Book,
  { lab, owner, issue, at }: RegradeRequest,
  isPersonal: boolean,
): AnsweredRequest {
  const group = course.labs.find(({ id }) => id === lab)?.work === 'group' ? owner.toLowerCase() : '';
  return { issue, checksum: `c${sha256(`${group} ${Date.parse(at)}`).slice(0, 4)}`, isPersonal };
}

/** Undefined if the row answers none. */
export function requestOf({ request }: Pick<Adjustment, 'request'>): AnsweredRequest | undefined {
  return request === 'none' ? undefined : request;
}

export function requestsOf(book: Book, { lab, owner }: OwnerWork): RegradeRequest[] {
  return book.regradeRequests.filter((one) => one.lab === lab && sameName(one.owner, owner));
}

/**
 * The decisions that name a request. Without any, the only later decision answers it, if it is for all members and fits no other request.
 * A request that was reopened needs a new answer.
 */
export function answersTo(book: Book, work: OwnerWork, request: RegradeRequest): GivenPoints[] {
  const { checksum } = answerTo(book, request, false);
  const isNew = ({ id }: Adjustment): boolean => !request.reopenedAfter?.includes(id);
  const named = pointsOf(book, work).filter(
    (row) => requestOf(row)?.issue === request.issue && requestOf(row)?.checksum === checksum,
  );
  if (named.length > 0) return decisionsIn(named.filter(isNew), work);
  // A single row may be personal, and former members can still read the issue.
  if (work.members.length === 1 && !work.members.includes(work.owner)) return [];
  const others = requestsOf(book, work).filter(({ issue }) => issue !== request.issue);
  const ambiguousSince = Math.min(
    ...[request.otherRequestAt ?? [], ...others.map(({ at }) => at)].flat().map(Date.parse),
  );
  const rows = unnamedSince(book, work, request).filter(
    (row) => row.request === undefined && Date.parse(row.at) < ambiguousSince,
  );
  const decisions = decisionsIn(rows.filter(isNew), work).filter(({ isForAll }) => isForAll);
  return decisions.length === 1 ? decisions : [];
}

/** The points that were given after a request, and name none. */
export function unnamedSince(book: Book, work: OwnerWork, { at }: RegradeRequest): Adjustment[] {
  return pointsOf(book, work).filter(
    (row) => requestOf(row) === undefined && Date.parse(row.at) > Date.parse(at),
  );
}

function pointsOf(book: Book, { lab, members }: OwnerWork): Adjustment[] {
  return inForce(adjustmentsOf(book, ...members)).filter(
    (row) => row.kind === 'points' && row.lab === lab && !isImported(row),
  );
}

function decisionsIn(rows: readonly Adjustment[], { members }: OwnerWork): GivenPoints[] {
  const keyOf = ({ value, reason, at }: Adjustment): string => JSON.stringify([Number(value), reason, at]);
  const shared = rows.filter((row) => !requestOf(row)?.isPersonal);
  return [...new Map(rows.map((row) => [keyOf(row), row]))].map(([key, { value, reason }]) => ({
    ids: rows.filter((row) => keyOf(row) === key).map(({ id }) => id),
    value,
    reason,
    isForAll: members.every((login) => shared.some((row) => row.login === login && keyOf(row) === key)),
  }));
}
