import { Temporal } from 'temporal-polyfill';
import type { GradedFiles } from '../../submissions/graded-files.ts';
import type { GitHistory, LineRange } from '../../submissions/history-records.ts';
import { authorFlags, loginOf, type Member } from './authors.ts';
import type { StarterCode } from './starter-code.ts';

/** A commit that changed the lab's files. Its author and date can be set to anything. */
interface CommitNote {
  readonly id: string;
  readonly author: string;
  readonly email: string;
  /** The probable author. Undefined if no member of the group matches. */
  readonly login: string | undefined;
  /** In the time zone of the course: `2020-03-10`. */
  readonly day: string;
  readonly added: number;
  readonly removed: number;
}

/** The probable author of a submitted line. */
interface LineNote {
  readonly login: string | undefined;
  readonly isStarterCode: boolean;
}

/** Who wrote which commits and lines, according to git. A hint, not proof. */
export interface Authorship {
  readonly commits: readonly CommitNote[];
  /** A note for each line, by path in the lab's folder. */
  readonly lines: ReadonlyMap<string, readonly LineNote[]>;
  readonly flags: readonly string[];
}

/** A commit is flagged if it added at least this many lines, and this share of all added lines. */
const LARGE_COMMIT = { share: 0.8, lines: 100 };

/** Finds the authors of `files`. */
export function authorshipOf(
  { files, prefix }: Pick<GradedFiles, 'files' | 'prefix'>,
  history: GitHistory,
  starterCode: StarterCode,
  members: readonly Member[],
  timeZone: string,
): Authorship {
  const blamed = files.map(({ path, text }) => {
    const inStarterCode = starterCode.lines(path, text);
    const changes = new Array<LineRange | undefined>(inStarterCode.length).fill(undefined);
    for (const range of history.lines[prefix + path] ?? [])
      changes.fill(range, range.from, Math.min(range.from + range.count, changes.length));
    return {
      path,
      lines: changes.map((change, i) => ({ change, isStarterCode: inStarterCode[i] === true })),
    };
  });
  const written = blamed.flatMap(({ lines }) =>
    lines.flatMap(({ change, isStarterCode }) => (isStarterCode ? [] : (change ?? []))),
  );
  // Lines keep their authors if a file is renamed or code moves to another file. So include commits of the old paths.
  const paths = new Set([
    ...files.map((file) => prefix + file.path),
    ...written.flatMap(({ path }) => path ?? []),
  ]);
  const commits = history.commits.flatMap(({ id, author, email, at, changes }) => {
    const own = changes.filter((change) => change.paths.some((path) => paths.has(path)));
    if (own.length === 0) return [];
    return {
      id,
      author,
      email,
      login: loginOf(author, email, members),
      day: dayOf(at, timeZone),
      added: own.reduce((sum, { added }) => sum + added, 0),
      removed: own.reduce((sum, { removed }) => sum + removed, 0),
      isStarterCode: own.every(({ blob }) => starterCode.hasBlob(blob)),
    };
  });
  const starterCommits = new Set(commits.filter(({ isStarterCode }) => isStarterCode).map(({ id }) => id));
  const lines = new Map(
    blamed.map(({ path, lines: all }) => [
      path,
      all.map(({ change, isStarterCode: isKnown }): LineNote => {
        // Among equal lines such as braces, git may choose a different one than the comparison with the starter code.
        const isStarterCode = isKnown || (change !== undefined && starterCommits.has(change.id));
        const login = change && loginOf(change.author, change.email, members);
        return { login: isStarterCode ? undefined : login, isStarterCode };
      }),
    ]),
  );
  const own = commits
    .filter(({ isStarterCode }) => !isStarterCode)
    .map(({ isStarterCode: _, ...note }) => note);
  const writers = new Set(written.map(({ id }) => id));
  const merges = history.commits.filter(({ id, parents }) => parents > 1 && writers.has(id));
  return {
    commits: own,
    lines,
    flags: [...largeCommitFlags(own), ...authorFlags([...own, ...merges], members), ...mergeFlags(merges)],
  };
}

function dayOf(seconds: number, timeZone: string): string {
  try {
    const at = Temporal.Instant.fromEpochMilliseconds(seconds * 1000);
    return at.toZonedDateTimeISO(timeZone).toPlainDate().toString();
  } catch (error) {
    // A commit can contain any number.
    if (error instanceof RangeError) return '?';
    throw error;
  }
}

function largeCommitFlags(commits: readonly CommitNote[]): string[] {
  const total = commits.reduce((sum, { added }) => sum + added, 0);
  const large = commits.find(
    ({ added }) => added >= LARGE_COMMIT.lines && added >= LARGE_COMMIT.share * total,
  );
  return large === undefined
    ? []
    : [`One commit added ${large.added} of ${total} lines: ${large.id.slice(0, 7)} (${large.day})`];
}

/** The list of commits has no merges, so lines that were written in a merge are reported here. */
function mergeFlags(merges: GitHistory['commits']): string[] {
  return merges.map(
    ({ id, author, email }) =>
      `Some lines were written in the merge commit ${id.slice(0, 7)} by ${author} <${email}>.`,
  );
}

/** One member's share of the submitted files. */
export interface Share {
  readonly commits: number;
  readonly days: readonly string[];
  /** Line counts by file, without starter code. */
  readonly files: readonly { readonly path: string; readonly own: number; readonly ofGroup: number }[];
  readonly own: number;
  readonly ofGroup: number;
}

export function shareOf({ commits, lines }: Authorship, login: string): Share {
  const own = commits.filter((commit) => commit.login === login);
  const files = [...lines].map(([path, notes]) => {
    const written = notes.filter(({ isStarterCode }) => !isStarterCode);
    return { path, own: written.filter((note) => note.login === login).length, ofGroup: written.length };
  });
  return {
    commits: own.length,
    days: [...new Set(own.map(({ day }) => day))].sort(),
    files: files.filter(({ ofGroup }) => ofGroup > 0),
    own: files.reduce((sum, file) => sum + file.own, 0),
    ofGroup: files.reduce((sum, file) => sum + file.ofGroup, 0),
  };
}
