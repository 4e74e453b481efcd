import { Temporal } from 'temporal-polyfill';

/** Where the time of a submission comes from. `commit-unverified` is the commit's own date, which can be set to anything. */
export type TimeSource = 'push' | 'workflow' | 'canvas' | 'staff' | 'commit-unverified' | 'none';

/** A public check showed that the code is unsafe or stuck, so the score is at most `points`. */
export interface Limit {
  readonly points: number;
  readonly pointsBefore: number;
  readonly check: string;
  readonly text: string;
}

/** The two times of a push, as instants in UTC. */
export interface Times {
  /** When it arrived, if known. This decides its order and its attempt. */
  readonly at: string | undefined;
  /** When its newest file was first pushed, to any branch. This decides how late it is. Without it, `at` does. */
  readonly writtenAt?: string | undefined;
}

/** Work is accepted if its files were pushed by `end`, and it arrived by `closes`. They differ only with `maxLateDays`. */
export interface Ends {
  readonly end: Temporal.Instant;
  readonly closes: Temporal.Instant;
}

/** A graded push. */
export interface Push extends Times {
  /** The commit id, or a hash for a plain folder. */
  readonly commit: string;
  /** A hash of the student's files for the lab. */
  readonly files: string;
  /** The same without comments and formatting, if known. */
  readonly code?: string | undefined;
  readonly timeSource: TimeSource;
  /** Orders pushes with the same time. */
  readonly sequence: number;
  readonly points: number;
  readonly limit?: Limit | undefined;
}

/** A distinct version of a student's files for one lab. */
export interface Submission {
  readonly files: string;
  /** The first commit with these files, with the time when their code was first pushed. Trusted times take precedence. */
  readonly first: Push;
  readonly at: Temporal.Instant | undefined;
  /** The times of the push with which its code first arrived. */
  readonly arrival: Times;
  /** The time comes from the platform or from staff. */
  readonly trusted: boolean;
  readonly points: number;
  /** All commits with these files, oldest first. */
  readonly commits: readonly string[];
  /** The same, and those with equal points that differ only in comments or formatting. */
  readonly equivalentCommits: readonly string[];
  /** Each push of these files since the first, oldest first. */
  readonly pushes: readonly Push[];
}

type Ordered = Pick<Push, 'at' | 'writtenAt' | 'sequence' | 'commit'>;

/** Orders pushes by arrival, sequence, the time of their files, and commit. Those without a time are last. */
export function comparePushes(a: Ordered, b: Ordered): number {
  if (a.at !== undefined && b.at !== undefined) {
    // Temporal is slow, and only needed within a millisecond.
    const byTime = Date.parse(a.at) - Date.parse(b.at) || Temporal.Instant.compare(a.at, b.at);
    if (byTime !== 0) return byTime;
  } else if (a.at !== b.at) return a.at === undefined ? 1 : -1;
  return (
    a.sequence - b.sequence ||
    Date.parse(a.writtenAt ?? '') - Date.parse(b.writtenAt ?? '') ||
    (a.commit < b.commit ? -1 : a.commit > b.commit ? 1 : 0)
  );
}

/** Whether a time is known and not after `end`. */
export function isBy(at: string | undefined, end: Temporal.Instant): boolean {
  return (
    at !== undefined && (Date.parse(at) - end.epochMilliseconds || Temporal.Instant.compare(at, end)) <= 0
  );
}

/** The time that decides how late a push is. */
export function timeOfFiles({ at, writtenAt }: Times): string | undefined {
  return writtenAt ?? at;
}

export function isInTime(times: Times, { end, closes }: Ends): boolean {
  return isBy(timeOfFiles(times), end) && isBy(times.at, closes);
}

/**
 * The distinct submissions among `pushes`, in the order of their first push. Submissions without a time are last. One that changes only
 * comments or formatting has the time of the earlier one, unless its points differ: code can read its own comments.
 */
export function distinctSubmissions(pushes: readonly Push[]): readonly Submission[] {
  const byFiles = new Map<string, Push[]>();
  for (const push of pushes.toSorted(comparePushes))
    byFiles.set(push.files, [...(byFiles.get(push.files) ?? []), push]);
  const versions = [...byFiles.values()]
    .flatMap((same) => {
      const own = same.find(isTrusted) ?? same[0];
      if (own === undefined) return [];
      const code = same.find((push) => push.code !== undefined)?.code ?? own.files;
      return [{ own, same, key: `${code} ${own.points} ${own.limit?.pointsBefore ?? own.points}` }];
    })
    .sort((a, b) => comparePushes(a.own, b.own));
  const origins = new Map<string, Push>();
  const equivalents = new Map<string, string[]>();
  for (const { key, same } of versions)
    equivalents.set(key, [...(equivalents.get(key) ?? []), ...same.map(({ commit }) => commit)]);
  return versions.map(({ own, same, key }): Submission => {
    if (isTrusted(own) && !origins.has(key)) origins.set(key, own);
    const origin = own.at === undefined ? own : (origins.get(key) ?? own);
    const at = timeOfFiles(origin);
    const { writtenAt: _, ...first } = own;
    return {
      files: own.files,
      first: { ...first, at, timeSource: origin.timeSource },
      at: at === undefined ? undefined : Temporal.Instant.from(at),
      arrival: { at: origin.at, writtenAt: at },
      trusted: isTrusted(origin),
      points: own.points,
      commits: [...new Set(same.map(({ commit }) => commit))],
      equivalentCommits: equivalents.get(key) ?? [],
      pushes: same
        .slice(same.indexOf(own))
        .map((push) => (push.writtenAt ? { ...push, writtenAt: at } : push)),
    };
  });
}

function isTrusted({ at, timeSource }: Push): boolean {
  return at !== undefined && timeSource !== 'commit-unverified' && timeSource !== 'none';
}

/** The last push that is in time, and its submission. Pushes that arrived together keep the order of `submissions`. */
export function lastPushed(
  submissions: readonly Submission[],
  ends: Ends,
): { readonly submission: Submission; readonly push: Push } | undefined {
  return submissions
    .flatMap((submission) => {
      const push = submission.pushes.findLast((one) => isInTime(one, ends));
      return push === undefined ? [] : [{ submission, push }];
    })
    .sort((a, b) => comparePushes(a.push, { ...b.push, commit: a.push.commit }))
    .at(-1);
}

/** Why a submission counts, or why none does. */
type CountedBecause = 'last' | 'best' | 'only' | 'chosen' | 'resit' | 'nothing' | 'all-too-late' | 'no-time';

/** The submission that counts for one student, and the ignored ones. */
export interface Counted {
  readonly submission: Submission | undefined;
  readonly because: CountedBecause;
  /** Submitted after the last day, or more days late than the course accepts. */
  readonly tooLate: readonly Submission[];
  /** Without a time. Staff have to add it. */
  readonly undated: readonly Submission[];
}

/**
 * Finds the submission that counts: the last to arrive in time, or the one that staff chose by a commit id. With
 * `best`, that function selects instead of the time. Throws `RangeError` if the choice matches no submission or several, or has no time.
 */
export function countedSubmission(
  submissions: readonly Submission[],
  ends: Ends,
  choice?: string,
  best?: (accepted: readonly Submission[]) => Submission | undefined,
): Counted {
  const undated = submissions.filter(({ at }) => at === undefined);
  const tooLate = submissions.filter(
    ({ at, pushes }) => at !== undefined && !pushes.some((one) => isInTime(one, ends)),
  );
  const inTime = submissions.filter((one) => one.at !== undefined && !tooLate.includes(one));
  if (choice !== undefined) {
    const chosen = submissions.filter(({ commits }) => commits.some((commit) => commit.startsWith(choice)));
    const [submission] = chosen;
    if (submission === undefined || chosen.length > 1) {
      throw new RangeError(
        `commit ${choice} ${chosen.length > 1 ? 'is ambiguous; write the full commit id' : 'is not a graded submission'}`,
      );
    }
    if (submission.at === undefined) {
      throw new RangeError(`commit ${choice} has no submission time; add it to submissions.csv`);
    }
    return {
      submission,
      because: 'chosen',
      tooLate: tooLate.filter((one) => one !== submission),
      undated,
    };
  }
  if (best !== undefined && inTime.length > 1)
    return { submission: best(inTime), because: 'best', tooLate, undated };
  const submission = lastPushed(inTime, ends)?.submission;
  if (submission !== undefined) {
    return { submission, because: inTime.length === 1 ? 'only' : 'last', tooLate, undated };
  }
  const because = undated.length > 0 ? 'no-time' : tooLate.length > 0 ? 'all-too-late' : 'nothing';
  return { submission: undefined, because, tooLate, undated };
}
