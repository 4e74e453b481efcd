import type { SourceFile } from 'harness/runtime';
import {
  allFingerprints,
  type Fragment,
  fingerprintsAtEdges,
  fragmentsOf,
  keptFingerprints,
} from './fingerprints.ts';
import { Overlaps } from './overlaps.ts';
import {
  type Concatenation,
  concatenate,
  kindsOf,
  type Submission,
  type Tokenizer,
  unparsedOf,
} from './submission.ts';

/** A comparison keeps this many pairs, even if fewer need review. */
const MIN_PAIRS = 60;

export interface SimilarPair {
  readonly left: Submission;
  readonly right: Submission;
  /**
   * The share of common fingerprints, 0 to 1, without starter code. It only sorts the pairs for review, and
   * doesn't prove copying.
   */
  readonly similarity: number;
  /** The number of common fingerprints in both submissions. */
  readonly overlap: number;
}

/** The texts of a pair, and the code that they have in common. */
export interface CommonCode {
  readonly left: Concatenation;
  readonly right: Concatenation;
  readonly fragments: readonly Fragment[];
}

export interface Comparison {
  readonly submissions: readonly Submission[];
  readonly threshold: number;
  /** The most similar pairs, in that order. They include all at or above the threshold. */
  readonly pairs: readonly SimilarPair[];
  /** The number of pairs that were compared. */
  readonly compared: number;
  /** The number of pairs at or above the threshold. */
  readonly forReview: number;
  /** The number of pairs that were not compared because they have a common author. */
  readonly excluded: number;
  /** The files that can't be parsed. They are not compared. */
  readonly unparsedOf: (submission: Submission) => readonly string[];
  readonly commonCodeOf: (pair: SimilarPair) => CommonCode;
}

/**
 * Compares all pairs of submissions with Dolos' winnowing, ignoring code in `given`. Skips pairs with a
 * common author, and pairs of earlier years. `tokensOf`: the tokenizer.
 */
export function compare(
  submissions: readonly Submission[],
  given: readonly SourceFile[],
  tokensOf: Tokenizer,
  threshold: number,
): Comparison {
  const ignored = ignoredFingerprints(submissions, given, tokensOf);
  const index = new Overlaps();
  const ownCounts: number[] = [];
  const forReview: SimilarPair[] = [];
  let closest: SimilarPair[] = [];
  let compared = 0;
  let excluded = 0;
  for (const right of submissions) {
    const own = keptFingerprints(kindsOf(right.files, tokensOf)).filter((hash) => !ignored.has(hash));
    ownCounts.push(own.length);
    index.add(own).forEach((overlap, i) => {
      const left = submissions[i];
      if (left === undefined || (left.earlier && right.earlier)) return;
      if (left.people.some((person) => right.people.includes(person))) {
        excluded++;
        return;
      }
      compared++;
      const similarity = overlap === 0 ? 0 : overlap / ((ownCounts[i] ?? 0) + own.length);
      const pair = { left, right, similarity, overlap };
      const last = closest[MIN_PAIRS - 1];
      if (similarity >= threshold) forReview.push(pair);
      else if (last === undefined || byRank(pair, last) < 0)
        closest = [...closest, pair].sort(byRank).slice(0, MIN_PAIRS);
    });
  }
  return {
    submissions,
    threshold,
    pairs: [...forReview.sort(byRank), ...closest].slice(0, Math.max(MIN_PAIRS, forReview.length)),
    compared,
    forReview: forReview.length,
    excluded,
    unparsedOf: ({ files }) => unparsedOf(files, tokensOf),
    commonCodeOf: (pair) => {
      const [left, right] = [concatenate(pair.left.files, tokensOf), concatenate(pair.right.files, tokensOf)];
      return { left, right, fragments: fragmentsOf(left, right, ignored) };
    },
  };
}

/** These are found without winnowing, because that selects fingerprints by their surroundings. */
function ignoredFingerprints(
  submissions: readonly Submission[],
  given: readonly SourceFile[],
  tokensOf: Tokenizer,
): ReadonlySet<number> {
  const ignored = new Set(allFingerprints(kindsOf(given, tokensOf)));
  // Functions are compared one by one, so their order and their files make no difference.
  for (const { files } of submissions)
    for (const hash of fingerprintsAtEdges(kindsOf(files, tokensOf))) ignored.add(hash);
  return ignored;
}

function byRank(a: SimilarPair, b: SimilarPair): number {
  return (
    b.similarity - a.similarity ||
    b.overlap - a.overlap ||
    (`${a.left.id} ${a.right.id}` < `${b.left.id} ${b.right.id}` ? -1 : 1)
  );
}
