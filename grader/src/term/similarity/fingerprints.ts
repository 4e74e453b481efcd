/** Fingerprints of tokens, and the code that two submissions have in common, by Dolos. */
import {
  File,
  FingerprintIndex,
  RollingHash,
  TokenHash,
  TokenizedFile,
  WinnowFilter,
} from '@dodona/dolos-core';
import type { Concatenation } from './submission.ts';
import { EDGE } from './token-records.ts';

/** Tokens per fingerprint. Shorter fingerprints occur in all submissions, and longer ones change with each small edit. */
export const KGRAM = 15;
/** At least one of this many consecutive fingerprints is kept (winnowing: Schleimer, Wilkerson and Aiken 2003). */
export const WINDOW = 8;
/** Shorter common fragments are not shown. */
export const MIN_FINGERPRINTS = 2;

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

/** The fingerprints that winnowing keeps, in order. */
export function keptFingerprints(kinds: string[]): number[] {
  return new WinnowFilter(KGRAM, WINDOW).fingerprints(kinds).map(({ hash }) => hash);
}

/** The fingerprint that begins at each token. */
export function allFingerprints(kinds: readonly string[]): number[] {
  const [rolling, hasher] = [new RollingHash(KGRAM), new TokenHash()];
  return kinds.map((kind) => rolling.nextHash(hasher.hashToken(kind))).slice(KGRAM - 1);
}

/** All fingerprints that contain the beginning or the end of a function. */
export function fingerprintsAtEdges(kinds: readonly string[]): number[] {
  let nextEdge = kinds.indexOf(EDGE);
  return allFingerprints(kinds).filter((_, start) => {
    if (nextEdge !== -1 && nextEdge < start) nextEdge = kinds.indexOf(EDGE, start);
    return nextEdge !== -1 && nextEdge < start + KGRAM;
  });
}

/** The longest first. Dolos' index has several objects for each fingerprint, so it gets only these two texts. */
export function fragmentsOf(
  left: Concatenation,
  right: Concatenation,
  ignored: ReadonlySet<number>,
): readonly Fragment[] {
  const index = new FingerprintIndex(KGRAM, WINDOW);
  const [one, other] = [tokenized(left), tokenized(right)];
  const found = index.addFiles([one, other]);
  index.addIgnoredHashes([...found.keys()].filter((hash) => ignored.has(hash)));
  return index
    .getPair(one, other)
    .buildFragments(MIN_FINGERPRINTS)
    .map(({ leftSelection, rightSelection, pairs }) => ({
      left: { from: leftSelection.startRow, to: leftSelection.endRow },
      right: { from: rightSelection.startRow, to: rightSelection.endRow },
      length: pairs.length,
    }))
    .sort((a, b) => b.length - a.length || a.left.from - b.left.from || a.right.from - b.right.from);
}

/** Dolos reads neither the name nor the text. */
function tokenized({ kinds, places }: Concatenation): TokenizedFile {
  return new TokenizedFile(new File('', ''), [...kinds], [...places]);
}
