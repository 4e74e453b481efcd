import { describe, expect, it } from 'vitest';
import { compare } from '../../src/term/similarity/compare.ts';
import { concatenate, type Submission } from '../../src/term/similarity/submission.ts';
import { tokensOf } from '../../src/term/similarity/tokens.ts';
import { Corpus, reformatted } from './corpus.ts';

const corpus = new Corpus();
const { starterCode } = corpus;

function work(id: string, files: Submission['files'], more: Partial<Submission> = {}): Submission {
  return { id, name: id, people: [id], earlier: false, files, ...more };
}
const filesBy = (author: number) => corpus.compose(corpus.functions.map(() => author));

it('the files of a submission are joined in alphabetical order', () => {
  const { lines, origins, places, kinds } = concatenate(
    [
      { path: 'b.ts', text: '\uFEFFconst b =\r\n  2;' },
      { path: 'a.ts', text: 'let a;\n' },
    ],
    tokensOf,
  );
  expect(lines).toEqual(['let a;', '', 'const b =', '  2;']);
  expect(origins[3]).toEqual({ path: 'b.ts', line: 2 });
  expect(kinds.at(-1)).toBe('number');
  expect(places.at(-1)).toEqual({ startRow: 3, startCol: 2, endRow: 3, endCol: 3 });
});

describe('the similarity of two submissions', () => {
  const one = work('one', filesBy(0));

  it('is symmetric', () => {
    const two = work('two', corpus.compose(corpus.functions.map((_, i) => (i % 2 === 0 ? 0 : 3))));
    const three = work('three', filesBy(2));
    const similarities = (submissions: Submission[]) =>
      new Map(
        compare(submissions, starterCode, tokensOf, 0).pairs.map(({ left, right, similarity }) => [
          [left.id, right.id].sort().join(),
          similarity,
        ]),
      );
    expect(new Set(similarities([one, two, three]).values()).size).toBe(3);
    expect(similarities([three, two, one])).toEqual(similarities([one, two, three]));
  });

  it('is 1 for identical code and above 0.99 after reformatting', () => {
    const submissions = [
      one,
      work('same', one.files),
      work('formatted', reformatted(one.files, { below: (n) => n - 1 })),
    ];
    const [same, , formatted] = compare(submissions, starterCode, tokensOf, 0).pairs;
    expect(same?.similarity).toBe(1);
    expect(formatted?.similarity).toBeGreaterThan(0.99);
  });

  it('ignores starter code', () => {
    const submissions = [work('a', one.files), work('b', one.files)];
    expect(compare(submissions, [], tokensOf, 0).pairs).toMatchObject([{ similarity: 1 }]);
    expect(compare(submissions, one.files, tokensOf, 0).pairs).toMatchObject([{ similarity: 0 }]);
  });

  it('is not computed for two submissions by the same person or from earlier years', () => {
    const earlier = { people: [], earlier: true };
    const submissions = [
      work('group', one.files, { people: ['ada', 'bob'] }),
      work('alone', one.files, { people: ['bob'] }),
      work('2018/x', one.files, earlier),
      work('2019/y', one.files, earlier),
    ];
    const { pairs, excluded } = compare(submissions, starterCode, tokensOf, 0);
    expect(excluded).toBe(1);
    expect(pairs.map(({ left, right }) => `${left.id}, ${right.id}`).sort()).toEqual([
      'alone, 2018/x',
      'alone, 2019/y',
      'group, 2018/x',
      'group, 2019/y',
    ]);
  });

  it('comes with matching lines, even if a file was renamed', () => {
    const [acceptor, ...rest] = one.files;
    const moved = work('moved', [{ path: 'zz.ts', text: `// moved\n${acceptor?.text}` }, ...rest]);
    const { pairs, commonCodeOf } = compare([one, moved], starterCode, tokensOf, 0);
    const code = commonCodeOf(pairs[0]);
    const linesIn = ({ lines }, { from, to }) => lines.slice(from, to + 1);
    const inMovedFile = code.fragments.filter(
      ({ right }) => code.right.origins[right.from]?.path === 'zz.ts',
    );
    expect(inMovedFile).not.toEqual([]);
    // A shorter fragment may also match another function of the same form.
    const [{ left, right }] = inMovedFile;
    expect(linesIn(code.left, left)).toEqual(linesIn(code.right, right));
  });
});
