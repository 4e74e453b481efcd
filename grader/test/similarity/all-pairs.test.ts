import { File, FingerprintIndex, TokenizedFile, WinnowFilter } from '@dodona/dolos-core';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { compare } from '../../src/term/similarity/compare.ts';
import { KGRAM, MIN_FINGERPRINTS, WINDOW } from '../../src/term/similarity/fingerprints.ts';
import { concatenate } from '../../src/term/similarity/submission.ts';
import { EDGE } from '../../src/term/similarity/token-records.ts';

/** Each line is a token. */
function tokensOf(text) {
  if (text.includes('?')) return undefined;
  return { kinds: text.split('\n'), starts: text.split('\n').map((_, row) => 2 * row) };
}

/** The definition: one index of Dolos with all submissions, and each pair on its own. */
function allPairs(submissions, given) {
  const index = new FingerprintIndex(KGRAM, WINDOW);
  const files = submissions.map(({ id, files }) => {
    const { lines, kinds, places } = concatenate(files, tokensOf);
    return new TokenizedFile(new File(id, lines.join('\n')), kinds, places);
  });
  index.addFiles(files);
  const everyOne = (kinds) => new WinnowFilter(KGRAM, 1, true).fingerprints(kinds);
  const ignored = [
    ...[given, ...given.map((file) => [file])].flatMap((some) => everyOne(concatenate(some, tokensOf).kinds)),
    ...files.flatMap(({ tokens }) => everyOne(tokens).filter(({ data }) => data.includes(EDGE))),
  ];
  index.addIgnoredHashes(ignored.map(({ hash }) => hash));
  const ownCounts = index
    .entries()
    .map(({ file, shared }) => [...shared].flatMap((one) => one.occurrencesOf(file)).length);

  const candidates = submissions
    .flatMap((right, j) => submissions.slice(0, j).map((left, i) => ({ i, j, left, right })))
    .filter(({ left, right }) => !(left.earlier && right.earlier));
  const pairs = candidates
    .filter(({ left, right }) => !left.people.some((person) => right.people.includes(person)))
    .map(({ i, j, left, right }) => {
      const pair = index.getPair(files[i], files[j]);
      const similarity = pair.overlap / (ownCounts[i] + ownCounts[j] || 1);
      return { names: `${left.id} ${right.id}`, similarity, overlap: pair.overlap, pair };
    })
    .sort((a, b) => b.similarity - a.similarity || b.overlap - a.overlap || (a.names < b.names ? -1 : 1));
  return { pairs, excluded: candidates.length - pairs.length };
}

function fragmentsOf(pair) {
  const rowsOf = ({ startRow, endRow }) => ({ from: startRow, to: endRow });
  return pair
    .buildFragments(MIN_FINGERPRINTS)
    .map((one) => ({
      left: rowsOf(one.leftSelection),
      right: rowsOf(one.rightSelection),
      length: one.pairs.length,
    }))
    .sort((a, b) => b.length - a.length || a.left.from - b.left.from || a.right.from - b.right.from);
}

/** Submissions consist of few pieces, so that pairs tie and fingerprints repeat. */
const letters = fc.array(fc.constantFrom(...'abcd'), { minLength: 18, maxLength: 40, size: 'max' });
const picks = fc.array(fc.nat(7), { minLength: 1, maxLength: 3 });
const filePicks = fc.array(picks, { minLength: 1, maxLength: 2 });
const works = fc.array(
  fc.record({ picks: filePicks, people: fc.uniqueArray(fc.nat(20), { maxLength: 2 }), year: fc.nat(3) }),
  { minLength: 10, maxLength: 24, size: 'max' },
);

it('a comparison is the beginning of the list of all pairs, with the same figures and fragments', () => {
  const seen = new Set();
  fc.assert(
    fc.property(
      fc.array(letters, { minLength: 5, maxLength: 5 }),
      works,
      fc.array(picks, { maxLength: 2 }),
      fc.constantFrom(0, 0.05, 0.5, 1),
      (some, drawn, givenPicks, threshold) => {
        const pieces = [...some, [EDGE], [EDGE, ...some[0]], ['?']];
        const filesOf = (all) =>
          all.map((one, i) => ({ path: `${9 - i}.ts`, text: one.flatMap((at) => pieces[at]).join('\n') }));
        const submissions = drawn.map(({ picks, people, year }, i) => ({
          id: String((i * 7) % 24),
          name: '',
          people: year === 0 ? [] : people.map(String),
          earlier: year === 0,
          files: filesOf(picks),
        }));
        const { pairs, excluded } = allPairs(submissions, filesOf(givenPicks));
        const forReview = pairs.filter(({ similarity }) => similarity >= threshold).length;
        const kept = pairs.filter(({ similarity }, rank) => rank < 60 || similarity >= threshold);

        const comparison = compare(submissions, filesOf(givenPicks), tokensOf, threshold);
        expect(comparison).toMatchObject({ compared: pairs.length, forReview, excluded });
        expect(
          comparison.pairs.map((pair) => ({
            names: `${pair.left.id} ${pair.right.id}`,
            similarity: pair.similarity,
            overlap: pair.overlap,
            fragments: comparison.commonCodeOf(pair).fragments,
          })),
        ).toEqual(kept.map(({ pair, ...figures }) => ({ ...figures, fragments: fragmentsOf(pair) })));

        if (pairs[kept.length]?.similarity === kept.at(-1)?.similarity && pairs[kept.length]?.overlap > 0)
          seen.add('a tie at the cut');
        if (forReview > 60 && forReview < pairs.length) seen.add('many for review');
        if (excluded > 0) seen.add('common authors');
      },
    ),
    { numRuns: 40, unbiased: true },
  );
  expect([...seen].sort()).toEqual(['a tie at the cut', 'common authors', 'many for review']);
});
