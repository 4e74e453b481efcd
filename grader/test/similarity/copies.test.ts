import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import { describe, expect, it } from 'vitest';
import { compare } from '../../src/term/similarity/compare.ts';
import type { Submission } from '../../src/term/similarity/submission.ts';
import { tokensOf } from '../../src/term/similarity/tokens.ts';
import { AUTHORS, Corpus, type Random, reformatted, renamed, reordered } from './corpus.ts';

const ORIGINALS = 100;

/** Groups of functions with similar sizes. All functions of a group have the same author, up to a shift. */
const GROUPS = [
  ['onMessage'],
  ['goOn', 'handleAccept', 'increaseCrnd'],
  ['onStart', 'onRequest'],
  ['handlePromise', 'onTimer', 'decide'],
  ['handleLearn', 'save'],
  ['handlePrepare', 'onTrust', 'backOff'],
];

/**
 * Draws an author for each function of 100 submissions. Any two submissions have the same authors in at most 2 of 6
 * groups: the 125 candidates are the words of the extended Reed-Solomon code of length 6 and dimension 3 over GF(5).
 */
function drawAuthors(functions: readonly string[], random: Random): number[][] {
  const words = Array.from({ length: 125 }, (_, i) => {
    const [a, b, c] = [i % 5, Math.trunc(i / 5) % 5, Math.trunc(i / 25)] as const;
    return [...[0, 1, 2, 3, 4].map((x) => (a + b * x + c * x * x) % 5), c];
  });
  const drawn = Array.from({ length: ORIGINALS }, () => words.splice(random.below(words.length), 1)).flat();
  // Without these shifts, the same two authors would meet in all functions of a group.
  const shifts = functions.map(() => random.below(AUTHORS.length));
  return drawn.map((word) =>
    functions.map((name, i) => {
      const group = GROUPS.findIndex((names) => names.includes(name));
      return ((word[group] ?? 0) + (shifts[i] ?? 0)) % AUTHORS.length;
    }),
  );
}

describe('copies among 100 independent submissions', () => {
  const corpus = new Corpus();
  const generator = xoroshiro128plus(8);
  const random: Random = { below: (limit) => uniformInt(generator, 0, limit - 1) };
  const work = (id: string, files: Submission['files']): Submission => ({
    id,
    name: id,
    people: [id],
    earlier: false,
    files,
  });
  const originals = drawAuthors(corpus.functions, random).map((authors, i) =>
    work(`original-${i}`, corpus.compose(authors)),
  );
  const disguises = [
    renamed,
    reordered,
    reformatted,
    (files: Submission['files']) => reformatted(reordered(renamed(files, random), random), random),
  ];
  const copies = disguises.flatMap((disguise, d) =>
    originals.slice(25 * d, 25 * d + 10).map((original, i) => ({
      original,
      copy: work(`copy-${d}-${i}`, disguise(original.files, random)),
    })),
  );
  const { pairs } = compare(
    [...originals, ...copies.map(({ copy }) => copy)],
    corpus.starterCode,
    tokensOf,
    0,
  );
  const originalPairs = pairs.filter(
    ({ left, right }) => originals.includes(left) && originals.includes(right),
  );
  const highest = Math.max(...originalPairs.map(({ similarity }) => similarity));

  it('no two authors wrote a function in the same way', () => {
    for (const name of corpus.functions) {
      const kinds = AUTHORS.map((_, author) =>
        tokensOf(`class A { ${corpus.codeOf(author, name)} }`)?.kinds.join(' '),
      );
      expect(new Set(kinds).size, name).toBe(AUTHORS.length);
    }
  });

  it('all pairs of independent submissions have a similarity below 0.5', () => {
    expect(originalPairs).toHaveLength((ORIGINALS * (ORIGINALS - 1)) / 2);
    expect(highest).toBeLessThan(0.5);
  });

  it('at least 95% of the copies rank above all independent pairs', () => {
    const found = copies.filter(({ copy, original }) =>
      pairs.some(
        ({ left, right, similarity }) => left === original && right === copy && similarity > highest,
      ),
    );
    expect(found.length / copies.length).toBeGreaterThanOrEqual(0.95);
  });
});
