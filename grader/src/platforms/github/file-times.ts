/**
 * A submission is as late as its newest file. A file's time is the first push of its code, to any branch. Starter code has no time.
 *
 * Changed comments are free only if the points stay the same, because code can read its comments. So `writtenAt` is the time of the
 * exact files. If their code is older, the same code with its first comments is submitted just before them. Both are graded, and
 * `distinctSubmissions` gives them the earlier time if their points are equal.
 */

import { posix } from 'node:path';
import { compareRows, isFromPlatform } from '../../term/gradebook/tables/push-history.ts';
import type { SubmissionLine } from '../../term/grading/submissions-file.ts';
import type { PushEvent } from './client.ts';
import type { Clone } from './clone.ts';
import type { Starter } from './starter.ts';
import { hasSameCode, type Version, type VersionFile } from './versions.ts';

interface History {
  readonly clone: Clone;
  readonly starter: Starter;
  /** The pushes to all branches that GitHub lists. */
  readonly events: readonly PushEvent[];
  /** Undefined for a commit that no longer exists. */
  readonly read: (commit: string) => Version | undefined;
}

/** A file, and when exactly this text was first pushed. */
interface PushedFile extends VersionFile {
  readonly at: string;
}

/** Gives `writtenAt` to the lines that need it. */
export function withFileTimes(
  lines: readonly SubmissionLine[],
  needsTime: (line: SubmissionLine) => boolean,
  history: History,
): readonly SubmissionLine[] {
  if (!lines.some(needsTime)) return lines;
  const { clone, starter, read } = history;
  const pushed = pushedFiles(lines, history);
  return lines.flatMap((line) => {
    const files = needsTime(line)
      ? read(line.commit)?.taken?.filter((file) => !starter.has(file))
      : undefined;
    if (files === undefined) return line;
    const exact = newestTime(pushed.filter(({ key }) => files.some((file) => file.key === key)));
    // GitHub may no longer list the push that gave a stored line its time.
    const timed = { ...line, writtenAt: [exact, line.writtenAt].sort()[0] };
    const originals = files.flatMap((file) => pushed.find((other) => hasSameCode(file, other)) ?? []);
    const isSubmitted = lines.some(
      (other) => other.codeHash === line.codeHash && compareRows(other, line) < 0 && read(other.commit),
    );
    if (isSubmitted || newestTime(originals) === exact) return timed;
    const commit = commitOriginals(clone, line.commit, files, originals);
    return [{ ...line, commit, writtenAt: newestTime(originals) }, timed];
  });
}

/** Each text of each file in any commit of any push, oldest first. */
function pushedFiles(lines: readonly SubmissionLine[], { clone, events, read }: History): PushedFile[] {
  const stored = lines.filter(isFromPlatform).map(({ commit, submittedAt: at = '' }) => ({ commit, at }));
  const pushes = [...events, ...stored].sort((a, b) => Date.parse(a.at) - Date.parse(b.at));
  const files = new Map<string, PushedFile>();
  const heads: string[] = [];
  for (const { commit: head, at } of pushes) {
    if (heads.includes(head) || read(head) === undefined) continue;
    for (const commit of [head, ...clone.commitsOf(head, heads)]) {
      for (const file of read(commit)?.taken ?? [])
        if (!files.has(file.key)) files.set(file.key, { ...file, at });
    }
    heads.push(head);
  }
  return [...files.values()];
}

function newestTime(files: readonly PushedFile[]): string | undefined {
  return files
    .map(({ at }) => at)
    .sort()
    .at(-1);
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
