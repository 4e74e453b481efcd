import { posix } from 'node:path';
import type { Lab } from '../../course/catalogue.ts';
import type { Clone } from './clone.ts';
import { containsChange } from './contained-change.ts';
import type { Head } from './heads.ts';
import type { Starter } from './starter.ts';
import { hasSameCode, type Version, type VersionFile, versionAt } from './versions.ts';

/**
 * The branches with a file whose changes never reached the default branch. `head` is that of the default branch, if it exists.
 * Their commits stay in the clone, so that staff can enter them as submissions.
 */
export function unmergedBranches(
  clone: Clone,
  url: string,
  head: string | undefined,
  lab: Lab,
  starter: Starter,
  submitted: readonly Version[],
): Head[] {
  const heads = clone.fetchBranches(url).filter(({ commit }) => commit !== head);
  const versions = new Map<string, Version>();
  const read = (commit: string): Version => {
    const version = versions.get(commit) ?? versionAt(clone, commit, lab);
    versions.set(commit, version);
    return version;
  };
  return heads.filter(({ commit }) => {
    const version = read(commit);
    if (version.files === undefined || starter.covers(version)) return false;
    const base = head && clone.mergeBase(head, commit);
    const known = base ? [read(base), ...submitted] : submitted;
    if (known.some(({ files }) => files === version.files)) return false;
    const knownFiles = known.flatMap(({ taken }) => taken ?? []);
    // A squash or a rebase repeats the changes in a new commit. An older commit may only lack a line that the branch removes.
    const isRepeated = (file: VersionFile): boolean => {
      if (!head || !base) return false;
      const fileAt = (id: string): VersionFile | undefined =>
        read(id).taken?.find(({ path }) => path === file.path);
      const [before, after] = [fileAt(base)?.text() ?? '', file.text()];
      return clone.commitsOf(head, [commit], posix.basename(file.path)).some((id) => {
        const other = fileAt(id);
        return other !== undefined && containsChange(other.text(), before, after);
      });
    };
    const isMerged = version.taken?.every(
      (file) => starter.has(file) || knownFiles.some((other) => hasSameCode(file, other)) || isRepeated(file),
    );
    return !isMerged && clone.fetchCommit(url, commit);
  });
}
