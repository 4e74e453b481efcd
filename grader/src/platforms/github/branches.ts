import type { Lab } from '../../course/catalogue.ts';
import type { SubmissionLine } from '../../term/grading/submissions-file.ts';
import type { Clone } from './clone.ts';
import type { Starter } from './starter.ts';
import { versionAt } from './versions.ts';

/** A branch with work on a lab that never reached the default branch. */
export interface Branch {
  readonly name: string;
  readonly commit: string;
  /** There is no later submission. Otherwise, it is probably an abandoned experiment. */
  readonly isNewer: boolean;
}

/** `head` is that of the default branch, if it exists. The commits stay in the clone, so that staff can enter them as submissions. */
export function unmergedBranches(
  clone: Clone,
  url: string,
  head: string | undefined,
  lab: Lab,
  starter: Starter,
  submitted: readonly SubmissionLine[],
): Branch[] {
  const filesAt = (commit: string): string | undefined => versionAt(clone, commit, lab).files;
  return clone.fetchBranches(url).flatMap(({ name, commit }): Branch[] => {
    if (commit === head) return [];
    const version = versionAt(clone, commit, lab);
    const { files } = version;
    if (files === undefined || starter.covers(version)) return [];
    const known = [head && clone.mergeBase(head, commit), ...submitted.map((line) => line.commit)];
    if (known.some((other) => other && clone.fetchCommit(url, other) && filesAt(other) === files)) return [];
    clone.fetchCommit(url, commit);
    const committedAt = clone.commitDate(commit);
    const isNewer = !submitted.some(
      ({ submittedAt = '' }) => Date.parse(submittedAt) > Date.parse(committedAt),
    );
    return [{ name, commit, isNewer }];
  });
}
