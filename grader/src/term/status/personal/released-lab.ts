import { join } from 'node:path';
import { parseJson } from '../../../files/json.ts';
import { type Result, StoredResult } from '../../../judging/result/schema.ts';
import {
  type Book,
  findOriginal,
  forLogin,
  type Release,
  type ReleasedScore,
  type StudentLabEntry,
} from '../../gradebook/gradebook.ts';

/** A lab that was released to a student. */
export interface ReleasedLab {
  /** Its current state, which may be a later draft. */
  readonly lab: StudentLabEntry;
  readonly release: Release;
  readonly score: ReleasedScore;
}

export function releasedLab(lab: StudentLabEntry): ReleasedLab | undefined {
  const score = lab.score.released;
  return lab.release && score && { lab, release: lab.release, score };
}

export function isHeld({ lab }: ReleasedLab): boolean {
  return lab.blockers.length > 0;
}

/** Whether the current state is the released one. Anything newer must not be published. */
export function isCurrent(one: ReleasedLab): boolean {
  return !isHeld(one) && one.lab.score.status === 'released';
}

/** The submission behind a released score. Empty if there was none. */
export interface ReleasedWork {
  readonly load?: (() => Result) | undefined;
  readonly commit?: string | undefined;
  readonly at?: string | undefined;
}

/** Undefined if it is unknown, or belongs to a group that the student has left. */
export function releasedWork({ folder }: Book, one: ReleasedLab): ReleasedWork | undefined {
  const { graded, assessment, work } = one.lab;
  const { results } = one.release;
  const digest = forLogin(results, one.lab.login);
  if (results !== undefined && digest === undefined) return {};
  // If a release doesn't name its results, an unchanged score has to do.
  if (results === undefined ? isCurrent(one) : digest === graded?.digest) {
    const { submission } = assessment.counted;
    return { load: graded?.load, commit: submission?.first.commit, at: submission?.at?.toString() };
  }
  if (digest === undefined) return undefined;
  for (const other of work.graded) {
    const submitted = { commit: other.grading.commit ?? other.key, at: other.grading.submittedAt };
    if (other.digest === digest) return { ...submitted, load: other.load };
    const replaced = findOriginal(join(folder, other.path), digest);
    if (replaced !== undefined)
      return { ...submitted, load: () => parseJson(replaced.toString(), other.path, StoredResult) };
  }
  return undefined;
}

/** How a student's released score changed, one line for each later release. */
export function changesOf(
  { releases }: Book,
  { lab: { login }, release: { lab } }: ReleasedLab,
  format: (score: ReleasedScore) => string,
): readonly string[] {
  const scores = releases.flatMap((release) => {
    const score = release.lab === lab ? forLogin(release.scores, login) : undefined;
    return score === undefined ? [] : [{ at: release.at, text: format(score) }];
  });
  return scores.flatMap(({ at, text }, i) => {
    const before = scores[i - 1]?.text;
    return before === undefined || before === text ? [] : [`${at.slice(0, 10)}: ${before} → ${text}`];
  });
}
