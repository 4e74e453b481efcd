import { highestFailing, type PassMark } from '../../../../course/policy/pass-mark.ts';
import { distinctSubmissions, type Push, type Submission } from '../../../../course/policy/submissions.ts';
import { once } from '../../../lookup.ts';
import type { DecisionRecord } from '../records/records.ts';
import { type Graded, unreadableReason } from '../results/results.ts';
import type { Owner } from '../tables/owners.ts';
import { pushHistory } from '../tables/push-history.ts';
import { isResultOfRow, isUpload, type SubmissionRow, TIME_SOURCES, TRUST } from '../tables/submissions.ts';

/** The results and the rows of `submissions.csv` of one lab and owner, matched with each other. */
export interface Submitted {
  readonly submissions: readonly Submission[];
  readonly graded: readonly Graded[];
  /** One row for each push, oldest first. */
  readonly pushes: readonly SubmissionRow[];
  readonly ungraded: readonly SubmissionRow[];
  /** As stored, including those that don't count. */
  readonly rows: readonly SubmissionRow[];
  readonly results: readonly Graded[];
}

/** The work of one student or group on one lab. Its results are read when they are first needed. */
export class OwnerWork implements Owner, Submitted {
  readonly lab: string;
  readonly owner: string;
  readonly members: readonly string[];
  readonly #load: () => Submitted;

  constructor({ lab, owner, members }: Owner, read: (owner: Owner) => Submitted) {
    this.lab = lab;
    this.owner = owner;
    this.members = members;
    this.#load = once(() => read(this));
  }

  get submissions(): readonly Submission[] {
    return this.#load().submissions;
  }

  get graded(): readonly Graded[] {
    return this.#load().graded;
  }

  get pushes(): readonly SubmissionRow[] {
    return this.#load().pushes;
  }

  get ungraded(): readonly SubmissionRow[] {
    return this.#load().ungraded;
  }

  get rows(): readonly SubmissionRow[] {
    return this.#load().rows;
  }

  get results(): readonly Graded[] {
    return this.#load().results;
  }

  resultOf(submission: Submission | undefined): Graded | undefined {
    return this.graded.find(({ grading, key }) => (grading.commit ?? key) === submission?.first.commit);
  }
}

export function matchResults(
  results: readonly Graded[],
  rows: readonly SubmissionRow[],
  mark: PassMark,
  records: readonly DecisionRecord[] = [],
): Submitted {
  const pushes = pushHistory(rows);
  const graded = results
    .filter((one) => !isOutdated(one, rows))
    .flatMap((one) => withoutUndone(one, pushes, records) ?? []);
  return {
    submissions: distinctSubmissions(
      graded.flatMap((one) => pushesOf(one, pushes)).map((push) => limitedBelow(mark, push)),
    ),
    rows,
    results,
    pushes,
    graded,
    ungraded: pushes.filter((row) => !graded.some((one) => isResultOfRow(row, one))),
  };
}

/** The files in a plain folder can change, so its result counts only while its owner has a row with the time of the result. */
export function isOutdated(one: Graded, rows: readonly SubmissionRow[]): boolean {
  return one.grading.commit === undefined && !rows.some((row) => isResultOfRow(row, one));
}

/** The result of a commit counts without a row too, and has a time of its own. Neither may come from a row that was undone. */
function withoutUndone(
  one: Graded,
  pushes: readonly SubmissionRow[],
  records: readonly DecisionRecord[],
): Graded | undefined {
  const { grading } = one;
  const undone = records.flatMap(({ revokes, cells }) =>
    revokes !== undefined && cells.commit && grading.commit?.startsWith(cells.commit) ? [cells] : [],
  );
  if (undone.length === 0) return one;
  const row = pushes.find((push) => isResultOfRow(push, one));
  const first = undone.find(({ isnew, earliertimesource }) => isnew || earliertimesource);
  if (row === undefined && first?.isnew) return undefined;
  const hasUndoneTime =
    grading.timeSource === 'staff' && undone.some(({ submittedat }) => submittedat === grading.submittedAt);
  const timeSource = row?.timeSource ?? TIME_SOURCES.find((source) => source === first?.earliertimesource);
  if (timeSource === undefined || !hasUndoneTime) return one;
  const submittedAt = row === undefined ? first?.earliertime || undefined : row.submittedAt;
  return { ...one, grading: { ...grading, submittedAt, timeSource } };
}

/** A limited result must not pass because the mark was lowered after it was graded. */
function limitedBelow(mark: PassMark, push: Push): Push {
  const max = highestFailing(mark);
  if (push.limit === undefined || push.limit.points <= max) return push;
  return { ...push, points: Math.min(push.points, max), limit: { ...push.limit, points: max } };
}

function pushesOf(one: Graded, rows: readonly SubmissionRow[]): Push[] {
  const [first, ...again] = rows.filter((row) => isResultOfRow(row, one));
  const push = firstPushOf(one, first);
  return [
    push,
    ...again.map(({ submittedAt: at, writtenAt, timeSource, sequence }) => ({
      ...push,
      at,
      writtenAt,
      timeSource,
      sequence,
    })),
  ];
}

function firstPushOf(one: Graded, row: SubmissionRow | undefined): Push {
  const { grading } = one;
  const { points, pointsBeforeLimit = points, limit } = one.result;
  // submissions.csv can have a newer time than the result, but the date of a commit never replaces the time of a push.
  const isRowBetter =
    row?.submittedAt !== undefined && TRUST[row.timeSource] <= Math.max(1, TRUST[grading.timeSource]);
  const { submittedAt: at, timeSource } = row !== undefined && (isRowBetter || isUpload(row)) ? row : grading;
  const commit = grading.commit ?? one.key;
  return {
    commit,
    // The files of unreadable submissions are unknown, so each of them is a distinct submission.
    files: unreadableReason(one) === undefined ? grading.hashes.files : commit,
    code: grading.hashes.syntax ?? row?.codeHash,
    at,
    writtenAt: isRowBetter ? row.writtenAt : undefined,
    timeSource: at === undefined ? 'none' : timeSource,
    sequence: row?.sequence ?? 0,
    points,
    ...(limit && { limit: { ...limit, pointsBefore: pointsBeforeLimit } }),
  };
}
