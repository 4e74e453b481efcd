import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { StarterCode } from '../../../src/term/exam/starter-code.ts';

const textOf = (lines: readonly string[]) => lines.map((line) => `${line}\n`).join('');

describe('lines of starter code', () => {
  it('are found between added lines', () => {
    const added = fc.array(fc.constantFrom('a', 'b', '  }', 'const c = 1;'), { maxLength: 6 });
    fc.assert(
      fc.property(
        fc.uniqueArray(fc.stringMatching(/^s[a-z]{1,4}$/)),
        added,
        fc.nat(),
        (given, added, place) => {
          const starterCode = new StarterCode([{ path: 'a.ts', text: textOf(given) }]);
          const at = place % (given.length + 1);
          expect(starterCode.lines('a.ts', textOf(given.toSpliced(at, 0, ...added)))).toEqual(
            given.map(() => true).toSpliced(at, 0, ...added.map(() => false)),
          );
        },
      ),
    );
  });

  it('are not found in files that students added', () => {
    expect(new StarterCode([]).lines('b.ts', 'one\ntwo\n')).toEqual([false, false]);
  });

  it('are found after a move to another file, if at least three lines with code were moved', () => {
    const code = ['const first = firstOf(all);', 'const last = lastOf(all);', 'return first + last;'];
    const braces = ['}', '}', '}'];
    const starterCode = new StarterCode([{ path: 'a.ts', text: textOf(['class A {', ...code, ...braces]) }]);
    const found = (lines: readonly string[]) =>
      starterCode.lines('b.ts', textOf(['own();', ...lines, 'own();']));
    expect(found(code.map((line) => `  ${line}`))).toEqual([false, true, true, true, false]);
    expect(found(code.slice(0, 1))).toEqual([false, false, false]);
    expect(found(braces)).toEqual([false, false, false, false, false]);
  });
});
