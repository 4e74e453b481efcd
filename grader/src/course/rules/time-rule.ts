/** The rule for the time of a submission. RULES.md and the students' pages give it in these words. */

export const TIME_RULE =
  "A submission is as late as its newest file. A file's time is the first push of its code, to any branch.";

export const BRANCH_RULE =
  "On GitHub, only what reaches the default branch by the course's last day, or by a later date that staff give you, is submitted.";

export const GOING_BACK =
  "Going back to an earlier version restores that version's time, but also its old points.";

export const MERGE_RULE =
  'Merging code that was pushed by your deadline is free, unless both sides changed the same file: the merged file is new code, and as late as the merge.';
