import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { findClash } from '../../src/submissions/file-rules.ts';
import { type Entry, select, UnreadableSubmission, unreadable } from '../../src/submissions/selection.ts';

const LAB = { id: 'lab4', folder: 'lab4-paxos', files: ['**/*.ts'], given: ['messages.ts'] };

function file(path: string, size = 10, mode = '100644'): Entry {
  return { path, mode, id: '0'.repeat(40), size };
}

/** The graded files of a submission with these files in the lab's folder. */
function selected(...names: string[]): string[] {
  const entries = names.map((name) => file(`lab4-paxos/${name}`));
  return select(entries, LAB).taken.map(({ path }) => path);
}

describe('select', () => {
  it('returns files of the lab that match its patterns', () => {
    const { taken, left } = select(
      [
        file('skeletons/lab4-paxos/acceptor.ts'),
        file('skeletons/lab4-paxos/more/deep.ts', 10, '100755'),
        file('skeletons/lab4-paxos/messages.ts'),
        file('skeletons/lab4-paxos/link.ts', 10, '120000'),
        file('skeletons/lab4-paxos/module.ts', 0, '160000'),
        file('skeletons/lab4-paxos/own.test.ts'),
        file('skeletons/lab4-paxos/types.d.ts'),
        file('skeletons/lab4-paxos/acceptor.js'),
        file('skeletons/lab3-failure-detector/other.ts'),
        file('package.json'),
      ],
      LAB,
    );
    expect(taken.map(({ path }) => path)).toEqual(['acceptor.ts', 'more/deep.ts', 'types.d.ts']);
    expect(left).toEqual([
      { path: 'link.ts', why: 'a link' },
      { path: 'module.ts', why: 'a submodule' },
      { path: 'own.test.ts' },
      { path: 'acceptor.js' },
    ]);
  });

  it('finds the folder of the lab at the top level', () => {
    expect(selected('a.ts')).toEqual(['a.ts']);
  });

  it('accepts the folder of the lab itself only as a plain folder', () => {
    expect(select([file('a.ts')], LAB, true).prefix).toBe('');
    expect(() => select([file('a.ts')], LAB)).toThrow(UnreadableSubmission);
  });

  it('accepts at most 60 files and 1 MiB', () => {
    const files = (count: number, size: number) =>
      Array.from({ length: count }, (_, i) => file(`lab4-paxos/f${i}.ts`, size));
    expect(select(files(60, 17_476), LAB).taken).toHaveLength(60);
    expect(() => select(files(61, 1), LAB)).toThrow(/60 files/);
    expect(() => select(files(60, 17_477), LAB)).toThrow(/1 MiB/);
  });

  it.each([
    'a\nb.ts',
    'a\u001b.ts',
    'a\u202e.ts',
    'a\ufffd.ts',
    'a\\b.ts',
    'a:b.ts',
    `${'x'.repeat(200)}.ts`,
  ])('ignores names that are not portable: %j', (name) => {
    expect(selected('ok.ts', name)).toEqual(['ok.ts']);
  });

  it('accepts names in other languages', () => {
    expect(selected('løsning.ts', '-x.ts')).toEqual(['løsning.ts', '-x.ts']);
  });

  it('never returns a path outside the folder', () => {
    const parts = fc.array(fc.constantFrom('..', '.', '', 'a', '.git', 'node_modules'), { maxLength: 5 });
    fc.assert(
      fc.property(parts, (folders) => {
        for (const path of selected('ok.ts', [...folders, 'b.ts'].join('/')))
          expect(path).toMatch(/^(ok|(a\/)*b)\.ts$/);
      }),
    );
  });

  it('rejects files whose names clash with a given file', () => {
    expect(() => selected('Messages.ts')).toThrow(/Messages\.ts/);
  });
});

describe('with two folders for the lab, select', () => {
  const SKELETONS = 'skeletons/lab4-paxos/';
  const TOP = 'lab4-paxos/';
  const starterCode = { 'a.ts': 'a0', 'b.ts': 'b0', 'messages.ts': 'm0' };
  const changed = { ...starterCode, 'a.ts': 'a1' };
  const lab = { ...LAB, starterCode: { 'a.ts': ['a0'], 'b.ts': ['b0'], 'messages.ts': ['m0'] } };

  type Files = Readonly<Record<string, string>>;
  /** Selects from two folders whose files have these ids. */
  function selectFrom(inSkeletons: Files, atTop: Files) {
    const entries = (prefix: string, files: Files) =>
      Object.entries(files).map(([path, id]) => ({ ...file(`${prefix}${path}`), id }));
    const { prefix, other, taken } = select(
      [...entries(SKELETONS, inSkeletons), ...entries(TOP, atTop)],
      lab,
    );
    return { prefix, other, ids: taken.map(({ id }) => id) };
  }

  it.each([
    ['a changed file at the top', starterCode, changed, { prefix: TOP, other: SKELETONS, ids: ['a1', 'b0'] }],
    [
      'a changed file below skeletons/',
      changed,
      starterCode,
      { prefix: SKELETONS, other: TOP, ids: ['a1', 'b0'] },
    ],
    [
      'a new file',
      starterCode,
      { 'a.ts': 'a0', 'new.ts': 'n1' },
      { prefix: TOP, other: SKELETONS, ids: ['a0', 'n1'] },
    ],
  ])('takes the one with %s', (_, inSkeletons, atTop, expected) => {
    expect(selectFrom(inSkeletons, atTop)).toEqual(expected);
  });

  it('takes either one if the student’s files are equal', () => {
    expect(selectFrom(changed, changed).ids).toEqual(['a1', 'b0']);
    // Given files are not the student's.
    expect(selectFrom(starterCode, { 'messages.ts': 'm1' }).ids).toEqual(['a0', 'b0']);
  });

  it('rejects different changes', () => {
    expect(() => selectFrom({ 'a.ts': 'a1' }, { 'a.ts': 'a2' })).toThrow(
      /skeletons\/lab4-paxos\/ and lab4-paxos\//,
    );
  });
});

describe('findClash', () => {
  it.each([
    ['case', 'a.ts', 'A.ts'],
    ['the case of a folder', 'a/b.ts', 'A/c.ts'],
    ['Unicode form', 'caf\u00e9.ts', 'cafe\u0301.ts'],
    ['ligatures', '\ufb01.ts', 'fi.ts'],
    ['ß and SS', 'Stra\u00dfe.ts', 'STRASSE.ts'],
  ])('finds names that differ only in %s', (_, one, other) => {
    expect(findClash([one, other])).toEqual([one, other]);
  });

  it('finds a file and a folder with the same name', () => {
    expect(findClash(['a', 'a/b.ts'])).toEqual(['a', 'a/b.ts']);
  });

  it('accepts different files in the same folder', () => {
    expect(findClash(['a/b.ts', 'a/c.ts', 'b.ts'])).toBeUndefined();
  });

  it('finds a clash in any order of names', () => {
    const name = fc.stringMatching(/^[abAB]{1,3}$/);
    fc.assert(
      fc.property(fc.uniqueArray(name, { maxLength: 6 }), (names) => {
        const hasClash = new Set(names.map((one) => one.toLowerCase())).size < names.length;
        expect(findClash(names) !== undefined).toBe(hasClash);
        expect(findClash([...names].reverse()) !== undefined).toBe(hasClash);
      }),
    );
  });
});

describe('unreadable', () => {
  it('converts errors of the file system', () => {
    let error: unknown;
    try {
      readFileSync('/'.padEnd(5000, 'x'));
    } catch (thrown) {
      error = thrown;
    }
    const converted = unreadable(error);
    expect(converted).toBeInstanceOf(UnreadableSubmission);
    expect(converted.message).toContain('ENAMETOOLONG');
    expect(unreadable(converted)).toBe(converted);
  });

  it('rethrows all other errors', () => {
    expect(() => unreadable(new TypeError('bug'))).toThrow(TypeError);
  });
});

describe('the folder with the work', () => {
  const lab = { ...LAB, required: ['acceptor.ts'], starterCode: { 'acceptor.ts': ['0'.repeat(40)] } };
  const work = (path: string, id = '1') => ({ ...file(`${path}/acceptor.ts`), id: id.repeat(40) });
  const starter = work('skeletons/lab4-paxos', '0');

  it.each([
    ['has any name', [work('upload/my-lab4')], 'upload/my-lab4/'],
    ['beats untouched starter code', [starter, work('my-lab4')], 'my-lab4/'],
    ['is not that of another lab', [starter, work('lab5')], 'skeletons/lab4-paxos/'],
  ])('%s', (_, entries, prefix) => {
    expect(select(entries, lab, true).prefix).toBe(prefix);
  });

  it('is not guessed if two have different work', () => {
    expect(() => select([work('one'), work('two', '2')], lab, true)).toThrow(
      'different work in one/ and two/. Keep only the one',
    );
    expect(select([work('lab4-paxos'), work('two', '2')], lab, true).hasOtherWork).toBe(true);
    expect(select([starter, work('skeletons/lab4-paxos/mine')], lab, true).hasOtherWork).toBe(true);
  });
});
