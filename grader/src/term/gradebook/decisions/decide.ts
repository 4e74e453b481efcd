import { isDeepStrictEqual } from 'node:util';
import { commandLine } from '../../../course/command-line.ts';
import type { Adjustment, AdjustmentKind } from '../../../course/policy/adjustments.ts';
import { inForce, isFinalAbsence, isSanction } from '../../../course/policy/adjustments.ts';
import type { DatedCourse } from '../../../course/policy/course.ts';
import { UsageError } from '../../../usage-error.ts';
import { isCalled } from '../../names.ts';
import { answersTo, answerTo, requestsOf, unnamedSince } from '../facts/book/answers.ts';
import { type Book, type OwnerWork, openBook } from '../facts/book/book.ts';
import { changeFolder } from '../facts/store/change.ts';
import { isAttempt, plainValue } from '../facts/tables/adjustment-rows.ts';
import type { RegradeRequest } from '../facts/tables/regrades.ts';
import { adjust, membersOf, type NewAdjustment, type Recorded } from './adjust.ts';
import { recordAttempt } from './attempts.ts';
import { liftsFor } from './lift.ts';

/** The number of the issue that a decision answers. Undefined if staff didn't say. */
type RequestName = number | 'none' | undefined;

interface Given extends Change {
  /** `takeBack` records a revocation. */
  readonly kind: Exclude<AdjustmentKind, 'revoke'>;
  /** The student or group that the decision is about. */
  readonly name: string;
  readonly request?: RequestName;
  /** A note on an attempt at approval. Only staff see it. */
  readonly note?: string | undefined;
}

/** A decision as it applies to each student. */
type Change = Omit<NewAdjustment, 'login' | 'request'>;

/** The regrade request that points answer. */
interface Answer {
  readonly request?: Adjustment['request'];
  readonly notes?: readonly string[];
  /** Revocations of earlier rows that the answer replaces. */
  readonly revocations?: readonly NewAdjustment[];
}

export function parseRequestName(text: string | undefined): RequestName {
  if (text === undefined || text === 'none') return text;
  if (/^#?\d{1,9}$/.test(text)) return Number(text.replace('#', ''));
  throw new UsageError(`--request requires the number of an issue or "none", not "${text}".`);
}

/** Records an adjustment for a student or group, with the regrade request that it answers. A repeated call with the same `key` adds nothing. */
export function decide(
  folder: string,
  course: DatedCourse,
  { name, request, note, ...given }: Given,
  key?: string,
): Recorded {
  if (typeof request === 'number' && !isPoints(given))
    throw new UsageError('--request requires --lab and --points.');
  const change = { ...given, value: plainValue(given.kind, given.value, course.timeZone) };
  return changeFolder(folder, () => {
    const book = openBook(folder, course);
    const logins = membersOf(book, name, change.lab);
    if (isAttempt(change.kind)) {
      const attendees = logins.map((login) => ({ login, commit: change.value }));
      return recordAttempt(book, attendees, { ...change, note }, key);
    }
    const answer = isPoints(change) ? answerOf(book, name, logins, change, request) : {};
    const rows = rowsFor(book, logins, change, answer);
    return { rows: adjust(folder, course, rows, key), notes: answer.notes ?? [] };
  });
}

function isPoints({ kind, lab }: Change): boolean {
  return kind === 'points' && lab !== undefined;
}

/** The rows that a decision adds, after the revocations of those that it replaces. */
function rowsFor(
  book: Book,
  logins: readonly string[],
  change: Change,
  { request, revocations = [] }: Answer,
): NewAdjustment[] {
  const isNew = (row: NewAdjustment): boolean => !isInForce(book, row);
  if (change.kind === 'lift-limit' && change.lab !== undefined)
    return liftsFor(book, logins, change.lab, change.value)
      .map((lift) => ({ ...change, ...lift }))
      .filter(isNew);
  const closed = isSanction(change) ? logins.flatMap((login) => closeCases(book, { ...change, login })) : [];
  return [...closed, ...revocations, ...logins.map((login) => ({ ...change, login, request })).filter(isNew)];
}

/** Points answer the request that staff named. Otherwise, points for a whole group answer its only unanswered request. */
function answerOf(
  book: Book,
  name: string,
  logins: readonly string[],
  change: Change,
  request: RequestName,
): Answer {
  if (request === 'none') return { request };
  const work = logins.flatMap((login) => book.workOf(login)).find(({ lab }) => lab === change.lab);
  const open = work === undefined ? [] : requestsOf(book, work);
  const named = open.find(({ issue }) => issue === request);
  if (request !== undefined && named === undefined)
    throw new UsageError(
      `${name} has no open regrade request #${request} in ${change.lab} (open: ${list(open) || 'none'}). Run \`${commandLine('deadline')}\` to fetch new requests.`,
    );
  if (work === undefined) return {};
  const isForAll = isCalled(work.owner, name) || work.members.every((login) => login === work.owner);
  if (named === undefined) return impliedAnswer(book, work, open, isForAll);
  return {
    request: answerTo(book, named, !isForAll),
    notes: [describe(named, isForAll)],
    revocations: logins.flatMap((login) => revokeUnnamed(book, work, named, { ...change, login })),
  };
}

function impliedAnswer(
  book: Book,
  work: OwnerWork,
  open: readonly RegradeRequest[],
  isForAll: boolean,
): Answer {
  const unanswered = open.filter((one) => answersTo(book, work, one).length === 0);
  const [only] = unanswered;
  if (only === undefined) return {};
  if (unanswered.length === 1 && isForAll)
    return { request: answerTo(book, only, false), notes: [describe(only, true)] };
  const why = isForAll ? `${work.owner} has several` : `it is for one member of ${work.owner}`;
  return {
    request: 'none',
    notes: [
      `This answers no regrade request, because ${why}. Still open: ${list(unanswered)}.`,
      'To make it an answer, repeat the command with --request NUMBER. The points then count once.',
    ],
  };
}

/** Whether a row would only repeat a lift, a resit, a final absence, or the answer to a request. */
function isInForce(
  { adjustments, regradeRequests }: Book,
  { login, lab, kind, value, reason, request }: NewAdjustment,
): boolean {
  const current = inForce(adjustments.filter((row) => row.login === login));
  const same = current.filter((row) => row.lab === lab && row.kind === kind && row.value === value);
  // A sanction also fixes the score of the resits before it, so the same resit is a new one after it.
  const sanctioned = current.findLastIndex((row) => row.lab === lab && isSanction(row));
  if (kind === 'resit') return same.some((row) => current.indexOf(row) > sanctioned);
  if (kind === 'lift-limit' || isFinalAbsence({ kind, value })) return same.length > 0;
  const earlier = regradeRequests.flatMap(({ reopenedAfter = [] }) => reopenedAfter);
  return (
    typeof request === 'object' &&
    same.some(
      (row) =>
        isDeepStrictEqual(row.request, request) && row.reason === reason.trim() && !earlier.includes(row.id),
    )
  );
}

/** A score for misconduct decides the open cases of its lab. A case without a lab may be about more. */
function closeCases({ adjustments }: Book, decision: NewAdjustment): NewAdjustment[] {
  return inForce(adjustments.filter(({ login }) => login === decision.login))
    .filter(({ kind, lab, value }) => kind === 'misconduct' && lab === decision.lab && value === '')
    .map(({ id }) => ({ ...decision, kind: 'revoke', value: id, reason: 'The case is decided' }));
}

/** An answer replaces the same adjustment without a request, so that its points count once. */
function revokeUnnamed(
  book: Book,
  work: OwnerWork,
  request: RegradeRequest,
  answer: NewAdjustment,
): NewAdjustment[] {
  const same = unnamedSince(book, work, request).findLast(
    ({ login, value, reason }) =>
      login === answer.login && Number(value) === Number(answer.value) && reason === answer.reason.trim(),
  );
  const reason = `Recorded again as the answer to #${request.issue}`;
  return same === undefined ? [] : [{ ...answer, kind: 'revoke', value: same.id, reason }];
}

function describe(request: RegradeRequest, isForAll: boolean): string {
  const posted = isForAll
    ? 'The reason will be posted there, with the points if they change the score.'
    : 'The whole group reads it, so the points and the reason will not be posted there.';
  return `This answers regrade request ${list([request])}. ${posted}`;
}

function list(requests: readonly RegradeRequest[]): string {
  return requests.map(({ issue, check }) => `#${issue}${check === '' ? '' : ` “${check}”`}`).join(', ');
}
