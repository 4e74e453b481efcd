import { type Adjustment, inForce } from '../../../course/policy/adjustments.ts';
import { sha256 } from '../../../files/hash.ts';
import { sameName } from '../../names.ts';
import { isImported } from '../tables/adjustment-rows.ts';
import type { RegradeRequest } from '../tables/regrades.ts';
import type { Book, OwnerWork } from './book.ts';
import { adjustmentsOf } from './rows-of.ts';

/** The subject of an adjustment that answers no request. */
export const NO_REQUEST = 'norequest';

/** Ends the subject of an answer that is meant for one member, even if the others leave the group later. */
export const PERSONAL = '-personal';

/** Points that staff gave to one or more students at once. */
export interface Decision extends Pick<Adjustment, 'value' | 'reason'> {
  /** Of its adjustments. */
  readonly ids: readonly string[];
  /** Only such a decision may be shown where all members can read it. */
  readonly isForAll: boolean;
}

/** The part of an adjustment's id that names a request. The checksum keeps apart the issues of a student's old and new group. */
export function subjectFor({ course }: Book, { lab, owner, issue, at }: RegradeRequest): string {
  const group = course.labs.find(({ id }) => id === lab)?.work === 'group' ? owner.toLowerCase() : '';
  const checksum = sha256(`${group} ${Date.parse(at)}`);
  return `request${issue}-${checksum.slice(0, 4)}`;
}

/** Undefined if the row doesn't say whether it answers a request. */
export function subjectOf({ id }: Adjustment): string | undefined {
  return /^a\d+-(norequest|request\d+-[0-9a-f]{4}(?:-personal)?)-/.exec(id)?.[1];
}

export function requestsOf(book: Book, { lab, owner }: OwnerWork): RegradeRequest[] {
  return book.regradeRequests.filter((one) => one.lab === lab && sameName(one.owner, owner));
}

/**
 * The decisions that name a request. Without any, the only later decision answers it, if it is for all members and fits no other request.
 * A request that was reopened needs a new answer.
 */
export function answersTo(book: Book, work: OwnerWork, request: RegradeRequest): Decision[] {
  const subject = subjectFor(book, request);
  const isNew = ({ id }: Adjustment): boolean => !request.reopenedAfter?.includes(id);
  const named = pointsOf(book, work).filter((row) => subjectOf(row)?.startsWith(subject));
  if (named.length > 0) return decisionsIn(named.filter(isNew), work);
  // A single row may be personal, and former members can still read the issue.
  if (work.members.length === 1 && !work.members.includes(work.owner)) return [];
  const others = requestsOf(book, work).filter(({ issue }) => issue !== request.issue);
  const ambiguousSince = Math.min(
    ...[request.otherRequestAt ?? [], ...others.map(({ at }) => at)].flat().map(Date.parse),
  );
  const rows = unnamedSince(book, work, request).filter(
    (row) => subjectOf(row) === undefined && Date.parse(row.at) < ambiguousSince,
  );
  const decisions = decisionsIn(rows.filter(isNew), work).filter(({ isForAll }) => isForAll);
  return decisions.length === 1 ? decisions : [];
}

/** The points that were given after a request, and name none. */
export function unnamedSince(book: Book, work: OwnerWork, { at }: RegradeRequest): Adjustment[] {
  return pointsOf(book, work).filter(
    (row) => (subjectOf(row) ?? NO_REQUEST) === NO_REQUEST && Date.parse(row.at) > Date.parse(at),
  );
}

function pointsOf(book: Book, { lab, members }: OwnerWork): Adjustment[] {
  return inForce(adjustmentsOf(book, ...members)).filter(
    (row) => row.kind === 'points' && row.lab === lab && !isImported(row),
  );
}

function decisionsIn(rows: readonly Adjustment[], { members }: OwnerWork): Decision[] {
  const keyOf = ({ value, reason, at }: Adjustment): string => JSON.stringify([Number(value), reason, at]);
  const shared = rows.filter((row) => !subjectOf(row)?.endsWith(PERSONAL));
  return [...new Map(rows.map((row) => [keyOf(row), row]))].map(([key, { value, reason }]) => ({
    ids: rows.filter((row) => keyOf(row) === key).map(({ id }) => id),
    value,
    reason,
    isForAll: members.every((login) => shared.some((row) => row.login === login && keyOf(row) === key)),
  }));
}
