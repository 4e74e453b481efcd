/** What a choice names, and what its author saw. */

import type { Submission } from '../submissions.ts';
import type { Choice } from './assessment.ts';

/** A push that the author of a choice saw. `terms` is a checksum of what it was worth, if it was graded. */
export interface Seen {
  /** Or its start. */
  readonly commit: string;
  readonly terms?: string | undefined;
}

/** Such as `saw 3fa9c1d2e4b5:9c01f2 77b0e4a1c3d2`. The first word keeps a spreadsheet from reading a number or a time. */
export function formatSeen(seen: readonly Seen[]): string {
  const words = seen.map(({ commit, terms }) => (terms === undefined ? commit : `${commit}:${terms}`));
  return ['saw', ...new Set(words)].join(' ');
}

/** Whether the basis of a choice lists a commit, and with these terms if they are given. */
export function hasSeen({ basis = '' }: Choice, commit: string, terms?: string): boolean {
  return basis.split(' ').some((word) => {
    const [id, seen] = word.split(':');
    return Boolean(id && commit.startsWith(id)) && (terms === undefined || terms === seen);
  });
}

export function isChosen(choice: Choice | undefined, submission: Submission | undefined): boolean {
  return choice !== undefined && submission?.commits.some((id) => id.startsWith(choice.commit)) === true;
}

/** The choice of `commit` by someone who sees all these submissions. */
export function choiceAmong(submissions: readonly Submission[], commit: string): Choice {
  return { commit, basis: formatSeen(submissions.map(({ first }) => first)), reason: '', source: '' };
}
