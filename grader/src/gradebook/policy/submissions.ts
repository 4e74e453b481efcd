import { Temporal } from 'temporal-polyfill';

/** Where the time of a submission comes from. `commit-unverified` is the commit's own date, which can be set to anything. */
export type TimeSource = 'push' | 'workflow' | 'staff' | 'commit-unverified' | 'none';

/** A graded push. */
export interface Push {
  /** The commit id, or a hash for a plain folder. */
  readonly commit: string;
  /** A hash of the student's files for the lab. */
  readonly files: string;
  /** An instant in UTC, if known. */
  readonly at: string | undefined;
  readonly timeSource: TimeSource;
  /** Orders pushes with the same time. */
  readonly sequence: number;
  readonly points: number;
}

/** A distinct version of a student's files for one lab. */
export interface Submission {
  readonly files: string;
  /** The first push of these files. Pushes with a trusted time take precedence. */
  readonly first: Push;
  readonly at: Temporal.Instant | undefined;
  /** The time comes from the platform or from staff. */
  readonly trusted: boolean;
  readonly points: number;
  /** All commits with these files, oldest first. */
  readonly commits: readonly string[];
  /** The last push went back to these files after other versions. */
  readonly isRestored: boolean;
}

/** Orders pushes by time, sequence and commit. Those without a time are last. */
function comparePushes(a: Push, b: Push): number {
  if (a.at !== undefined && b.at !== undefined) {
    // Temporal is slow, and only needed within a millisecond.
    const byTime = Date.parse(a.at) - Date.parse(b.at) || Temporal.Instant.compare(a.at, b.at);
    if (byTime !== 0) return byTime;
  } else if (a.at !== b.at) return a.at === undefined ? 1 : -1;
  return a.sequence - b.sequence || (a.commit < b.commit ? -1 : a.commit > b.commit ? 1 : 0);
}

/**
 * The distinct submissions among `pushes`, oldest first. A push that doesn't change the lab's files is not a new submission.
 * Submissions without a time are last.
 */
export function distinctSubmissions(pushes: readonly Push[]): readonly Submission[] {
  const ordered = [...pushes].sort(comparePushes);
  const versions = new Map<string, Push[]>();
  for (const push of ordered) versions.set(push.files, [...(versions.get(push.files) ?? []), push]);
  const last = ordered.at(-1)?.files;
  return [...versions.values()]
    .flatMap((same): Submission[] => {
      const first = same.find(isTrusted) ?? same[0];
      if (first === undefined) return [];
      return [
        {
          files: first.files,
          first,
          at: first.at === undefined ? undefined : Temporal.Instant.from(first.at),
          trusted: isTrusted(first),
          points: first.points,
          commits: same.map(({ commit }) => commit),
          isRestored: first.files === last && hasOthersBetween(ordered, first.files),
        },
      ];
    })
    .sort((a, b) => comparePushes(a.first, b.first));
}

function isTrusted({ at, timeSource }: Push): boolean {
  return at !== undefined && timeSource !== 'commit-unverified' && timeSource !== 'none';
}

/** Whether other files were pushed between the first and the last push of `files`. */
function hasOthersBetween(ordered: readonly Push[], files: string): boolean {
  const from = ordered.findIndex((push) => push.files === files);
  const to = ordered.findLastIndex((push) => push.files === files);
  return ordered.slice(from, to).some((push) => push.files !== files);
}

/** Why a submission counts, or why none does. */
type CountedBecause = 'last' | 'only' | 'chosen' | 'nothing' | 'all-too-late' | 'no-time';

/** The submission that counts for one student, and the ignored ones. */
export interface Counted {
  readonly submission: Submission | undefined;
  readonly because: CountedBecause;
  /** Submitted after the last day. */
  readonly tooLate: readonly Submission[];
  /** Without a time. Staff have to add it. */
  readonly undated: readonly Submission[];
}

/**
 * Finds the submission that counts: the last one before `cutoff`, or the one that staff chose by a commit id. Throws
 * `RangeError` if the choice matches no submission or several, or has no time.
 */
export function countedSubmission(
  submissions: readonly Submission[],
  cutoff: Temporal.Instant,
  choice?: string,
): Counted {
  const undated = submissions.filter(({ at }) => at === undefined);
  const tooLate = submissions.filter(
    ({ at }) => at !== undefined && Temporal.Instant.compare(at, cutoff) > 0,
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
  const submission = inTime.at(-1);
  if (submission !== undefined) {
    return { submission, because: inTime.length === 1 ? 'only' : 'last', tooLate, undated };
  }
  const because = undated.length > 0 ? 'no-time' : tooLate.length > 0 ? 'all-too-late' : 'nothing';
  return { submission: undefined, because, tooLate, undated };
}
