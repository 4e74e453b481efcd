import { File, type FileEntry, FingerprintIndex, TokenizedFile, WinnowFilter } from '@dodona/dolos-core';
import type { SourceFile } from 'harness/runtime';
import { type Concatenation, concatenate, type Submission, type Tokenizer } from './submission.ts';
import { EDGE } from './token-records.ts';

/** Tokens per fingerprint. Shorter fingerprints occur in all submissions, and longer ones change with each small edit. */
const KGRAM = 15;
/** At least one of this many consecutive fingerprints is kept (winnowing: Schleimer, Wilkerson and Aiken 2003). */
const WINDOW = 8;
/** Shorter common fragments are not shown. */
const MIN_FINGERPRINTS = 2;

/** Lines of one submission's concatenated files, from 0, inclusive. */
export interface Rows {
  readonly from: number;
  readonly to: number;
}

/** Code that occurs in both submissions. */
export interface Fragment {
  readonly left: Rows;
  readonly right: Rows;
  /** The number of consecutive fingerprints. */
  readonly length: number;
}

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
  readonly fragments: () => readonly Fragment[];
}

export interface Comparison {
  /** All compared pairs, the most similar first. */
  readonly pairs: readonly SimilarPair[];
  readonly texts: ReadonlyMap<Submission, Concatenation>;
  /** The number of pairs that were not compared because they have a common author. */
  readonly excluded: number;
}

/**
 * Compares all pairs of submissions with Dolos' winnowing, ignoring code in `given`. Skips pairs with a
 * common author, and pairs of earlier years. `tokensOf`: the tokenizer.
 */
export function compare(
  submissions: readonly Submission[],
  given: readonly SourceFile[],
  tokensOf: Tokenizer,
): Comparison {
  const index = new FingerprintIndex(KGRAM, WINDOW);
  const texts = new Map(submissions.map((work) => [work, concatenate(work.files, tokensOf)]));
  const files = new Map([...texts].map(([work, text]) => [work, tokenized(work.id, text)]));
  index.addFiles([...files.values()]);
  // Added last, because this removes fingerprints of the files above. Without winnowing, because that selects
  // fingerprints by their surroundings.
  const allFingerprints = new WinnowFilter(KGRAM, 1);
  for (const text of [concatenate(given, tokensOf), ...given.map((file) => concatenate([file], tokensOf))]) {
    index.addIgnoredHashes(allFingerprints.fingerprints([...text.kinds]).map(({ hash }) => hash));
  }
  // Functions are compared one by one, so their order and their files make no difference.
  for (const { kinds } of texts.values())
    index.addIgnoredHashes(
      allFingerprints
        .fingerprints([...kinds])
        .flatMap(({ hash, start, stop }) => (kinds.slice(start, stop + 1).includes(EDGE) ? hash : [])),
    );
  const entries = new Map(index.entries().map((entry) => [entry.file.path, entry]));

  const pairs: SimilarPair[] = [];
  let excluded = 0;
  for (const [i, left] of submissions.entries()) {
    for (const right of submissions.slice(i + 1)) {
      if (left.earlier && right.earlier) continue;
      if (left.people.some((person) => right.people.includes(person))) {
        excluded++;
        continue;
      }
      const [one, other] = [entries.get(left.id), entries.get(right.id)];
      if (one === undefined || other === undefined) throw new Error(`${left.id} or ${right.id} is missing`);
      const { similarity, overlap } = similarityOf(one, other);
      pairs.push({ left, right, similarity, overlap, fragments: () => fragmentsOf(index, one, other) });
    }
  }
  pairs.sort(
    (a, b) =>
      b.similarity - a.similarity ||
      b.overlap - a.overlap ||
      (`${a.left.id} ${a.right.id}` < `${b.left.id} ${b.right.id}` ? -1 : 1),
  );
  return { pairs, texts, excluded };
}

/** Counts ignored fingerprints of both sides. Dolos' own similarity only uses those of the left side. */
function similarityOf(left: FileEntry, right: FileEntry): { similarity: number; overlap: number } {
  let overlap = 0;
  for (const fingerprint of left.shared) {
    if (!right.shared.has(fingerprint)) continue;
    overlap += fingerprint.occurrencesOf(left.file).length + fingerprint.occurrencesOf(right.file).length;
  }
  const total = countOwn(left) + countOwn(right);
  return { similarity: total === 0 ? 0 : overlap / total, overlap };
}

/** The number of fingerprints that are not starter code. */
function countOwn({ file, kgrams, ignored }: FileEntry): number {
  let starterCode = 0;
  for (const fingerprint of ignored) starterCode += fingerprint.occurrencesOf(file).length;
  return kgrams.length - starterCode;
}

function fragmentsOf(index: FingerprintIndex, left: FileEntry, right: FileEntry): readonly Fragment[] {
  return index
    .getPair(left.file, right.file)
    .buildFragments(MIN_FINGERPRINTS)
    .map(({ leftSelection, rightSelection, pairs }) => ({
      left: { from: leftSelection.startRow, to: leftSelection.endRow },
      right: { from: rightSelection.startRow, to: rightSelection.endRow },
      length: pairs.length,
    }))
    .sort((a, b) => b.length - a.length || a.left.from - b.left.from || a.right.from - b.right.from);
}

function tokenized(name: string, { lines, kinds, places }: Concatenation): TokenizedFile {
  return new TokenizedFile(new File(name, lines.join('\n')), [...kinds], [...places]);
}
