/**
 * A submission is as late as its newest file. A file's time is the first push of its code, to any branch, in any folder and under
 * any name. A push whose time staff corrected has that time. Starter code has no time.
 *
 * Changed comments are free only if the points stay the same, because code can read its comments. So `writtenAt` is the time of the
 * exact files. If their code is older, the same code with its first comments is submitted just before them. Both are graded, and
 * `distinctSubmissions` gives them the earlier time if their points are equal.
 *
 * If someone outside the group first pushed the newest code, the submission also gets that login, and the time of the group's own work.
 */

import { posix } from 'node:path';
import { MAX_BYTES } from '../../submissions/file-rules.ts';
import { type Entry, isFile, TOOL_FOLDER } from '../../submissions/selection.ts';
import { compareRows, isFromPlatform } from '../../term/gradebook/gradebook.ts';
import type { SubmissionLine } from '../../term/grading/submissions-file.ts';
import type { PushEvent, User } from './client.ts';
import type { Clone } from './clone.ts';
import type { Starter } from './starter.ts';
import { hasSameCode, type Version, type VersionFile, versionFile } from './versions.ts';

/** Of the files in one commit that are named like a submitted one, only so many are parsed. */
const MAX_NAMESAKES = 8;

interface History {
  readonly clone: Clone;
  readonly starter: Starter;
  /** The pushes to all branches that GitHub lists. */
  readonly events: readonly PushEvent[];
  /** The rows to which staff gave a time. */
  readonly byStaff: readonly SubmissionLine[];
  /** Undefined for a commit that no longer exists. */
  readonly read: (commit: string) => Version | undefined;
  /** The login of a user who is not a member. Undefined for a member. */
  readonly outsiderLogin: (user: User) => string | undefined;
}

interface PushedCommit {
  readonly version: Version;
  readonly at: string;
  /** Undefined if a member or an unknown user pushed it. */
  readonly outsider: string | undefined;
}

/** Gives `writtenAt` to the lines that need it. `stored-times.ts` decides whether it replaces a stored one. */
export function withFileTimes(
  lines: readonly SubmissionLine[],
  needsTime: (line: SubmissionLine) => boolean,
  history: History,
): readonly SubmissionLine[] {
  if (!lines.some(needsTime)) return lines;
  const { clone, starter, read } = history;
  const pushed = pushedCommits(lines, history);
  const firstPushes = new Map<string, PushedCommit>();
  for (const push of pushed)
    for (const { id } of push.version.all) if (!firstPushes.has(id)) firstPushes.set(id, push);
  const pushesOf = (files: readonly VersionFile[]): PushedCommit[] =>
    files.flatMap(({ id }) => firstPushes.get(id) ?? []).sort((a, b) => byTime(a.at, b.at));
  const newestTime = (files: readonly VersionFile[]): string | undefined => pushesOf(files).at(-1)?.at;
  const textsByPath = new Map<string, VersionFile[]>();
  const originalOf = (file: VersionFile): VersionFile => {
    const texts =
      textsByPath.get(file.path) ??
      textsOf(file.path, pushed, clone).sort((a, b) =>
        byTime(firstPushes.get(a.id)?.at, firstPushes.get(b.id)?.at),
      );
    textsByPath.set(file.path, texts);
    return texts.find((other) => hasSameCode(file, other)) ?? file;
  };
  const ownFiles = (commit: string): VersionFile[] | undefined =>
    read(commit)?.taken?.filter((file) => !starter.has(file));
  const pushesOfCode = (commit: string): PushedCommit[] =>
    pushesOf((ownFiles(commit) ?? []).map(originalOf).filter((file) => !starter.has(file)));
  const withOutsider = (line: SubmissionLine): SubmissionLine => {
    // A submission without files of its own is as late as its push.
    const newest = ownFiles(line.commit)?.length
      ? pushesOfCode(line.commit).at(-1)
      : pushed.find(({ version }) => version === read(line.commit));
    if (newest?.outsider === undefined) return line;
    const own = clone
      .commitsOf(line.commit, [])
      .flatMap(pushesOfCode)
      .flatMap(({ at, outsider }) => (outsider === undefined ? at : []));
    return { ...line, writtenBy: newest.outsider, ownWorkAt: own.sort(byTime).at(-1) };
  };
  return lines.flatMap((found) => {
    if (!needsTime(found)) return found;
    const line = withOutsider(found);
    const files = ownFiles(line.commit);
    if (files === undefined) return line;
    const exact = newestTime(files);
    const timed = { ...line, writtenAt: exact };
    const originals = files.map(originalOf);
    const isSubmitted = lines.some(
      (other) => other.codeHash === line.codeHash && compareRows(other, line) < 0 && read(other.commit),
    );
    if (isSubmitted || newestTime(originals) === exact) return timed;
    const commit = commitOriginals(clone, line.commit, files, originals);
    return [{ ...line, commit, writtenAt: newestTime(originals) }, timed];
  });
}

/** Each commit of each push, oldest first. */
function pushedCommits(
  lines: readonly SubmissionLine[],
  { clone, events, byStaff, read, outsiderLogin }: History,
): PushedCommit[] {
  const uncorrected = events
    .filter(
      ({ commit, otherBranch }) =>
        otherBranch !== undefined || !byStaff.some((row) => commit.startsWith(row.commit)),
    )
    .map(({ commit, at, actor }) => ({ commit, at, outsider: actor && outsiderLogin(actor) }));
  const stored = [...lines.filter(isFromPlatform), ...byStaff].map(
    ({ commit, submittedAt: at = '', writtenBy: outsider }) => ({
      commit,
      at,
      outsider,
    }),
  );
  const commits: PushedCommit[] = [];
  const heads: string[] = [];
  for (const { commit: head, at, outsider } of [...uncorrected, ...stored].sort((a, b) =>
    byTime(a.at, b.at),
  )) {
    if (heads.includes(head) || read(head) === undefined) continue;
    for (const commit of new Set([head, ...clone.commitsOf(head, heads)])) {
      const version = read(commit);
      if (version !== undefined) commits.push({ version, at, outsider });
    }
    heads.push(head);
  }
  return commits;
}

/** Each text that a file of the lab had, also while it was in another folder. */
function textsOf(path: string, pushed: readonly PushedCommit[], clone: Clone): VersionFile[] {
  const name = posix.basename(path);
  const isNamesake = (entry: Entry): boolean =>
    posix.basename(entry.path) === name &&
    isFile(entry) &&
    entry.size <= MAX_BYTES &&
    !TOOL_FOLDER.test(entry.path);
  const files = [
    ...pushed.flatMap(({ version }) => version.taken?.find((file) => file.path === path) ?? []),
    ...pushed.flatMap(({ version }) => version.all.filter(isNamesake).slice(0, MAX_NAMESAKES)),
  ];
  return [...new Set(files.map(({ id }) => id))].map((id) => versionFile(path, id, () => clone.text(id)));
}

function byTime(a = '', b = ''): number {
  return Date.parse(a) - Date.parse(b);
}

/** A commit of the clone in which `originals` replace the `files` of `commit`. */
function commitOriginals(
  clone: Clone,
  commit: string,
  files: readonly VersionFile[],
  originals: readonly VersionFile[],
): string {
  // The paths of a version are relative to the lab's folder, wherever the student put it.
  const replaced = clone.entries(commit, []).flatMap((entry) => {
    const file = files.find(
      ({ id, path }) => id === entry.id && posix.basename(path) === posix.basename(entry.path),
    );
    const original = originals.find(({ path }) => path === file?.path);
    return original === undefined ? [] : { ...entry, id: original.id };
  });
  return clone.commitWith(commit, replaced, 'Restore the comments with which this code was first pushed');
}
