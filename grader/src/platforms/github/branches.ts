import type { Lab } from '../../course/catalogue.ts';
import type { Clone } from './clone.ts';
import type { Head } from './heads.ts';
import type { Starter } from './starter.ts';
import { hasSameCode, type Version, versionAt } from './versions.ts';

/**
 * The branches with a file whose code never reached the default branch. `head` is that of the default branch, if it exists.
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
  return heads.filter(({ commit }) => {
    const version = versionAt(clone, commit, lab);
    if (version.files === undefined || starter.covers(version)) return false;
    const base = head && clone.mergeBase(head, commit);
    const known = base ? [versionAt(clone, base, lab), ...submitted] : submitted;
    if (known.some(({ files }) => files === version.files)) return false;
    const knownFiles = known.flatMap(({ taken }) => taken ?? []);
    const isMerged = version.taken?.every(
      (file) => starter.has(file) || knownFiles.some((other) => hasSameCode(file, other)),
    );
    return !isMerged && clone.fetchCommit(url, commit);
  });
}
