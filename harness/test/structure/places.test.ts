import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { checkStructure, outline } from '../../src/load/structure/index.ts';
import { findErrors } from './errors.ts';

describe('the place of an error', () => {
  it('does not depend on the type of line endings', () => {
    for (const end of ['\n', '\r\n', '\r']) {
      expect(findErrors(['class A {', '  x = Date;', '}', 'let y = Date;'].join(end))).toEqual([
        'clock 2:7',
        'clock 4:9',
      ]);
    }
  });

  it('does not count a byte order mark', () => {
    expect(findErrors('\uFEFFlet x = Date;')).toEqual(['clock 1:9']);
    expect(findErrors('\uFEFFlet x = ;')).toEqual(['syntax 1:9']);
  });

  it('determines the order of errors', () => {
    const text = 'class A { x = new WeakRef(Date); }\nlet a = Date, b = Date;';
    const errors = checkStructure(['b.ts', 'a.ts', 'B.ts'].map((path) => ({ path, text })));
    const inFile = ['1:19', '1:27', '2:9', '2:19'];
    expect(errors.map(({ path, line, column }) => `${path} ${line}:${column}`)).toEqual(
      ['B.ts', 'a.ts', 'b.ts'].flatMap((path) => inFile.map((place) => `${path} ${place}`)),
    );
  });

  it('is reported for at most 50 errors of a file', () => {
    expect(findErrors('Date;\n'.repeat(60))).toEqual(
      Array.from({ length: 50 }, (_, i) => `clock ${i + 1}:1`),
    );
  });
});

describe('an unusual file', () => {
  it('has one error if it is nested too deeply to parse', () => {
    const tooDeep = [
      {
        rule: 'too-deep',
        path: 'a.ts',
        line: 1,
        column: 1,
        message: 'this file is nested too deeply',
        instead: expect.stringContaining('Move inner expressions'),
      },
    ];
    const pairs: [string, string][] = [
      ['(', ')'],
      ['[', ']'],
      ['{', '}'],
      ['(() => {', '})()'],
      ['!', ''],
    ];
    for (const [open, close] of pairs) {
      const text = `${open.repeat(60_000)}1${close.repeat(60_000)}`;
      expect(checkStructure([{ path: 'a.ts', text }])).toEqual(tooDeep);
      expect(outline([{ path: 'a.ts', text }])).toEqual([]);
    }
  });

  it('has the same error if only the syntax tree is too deep', () => {
    const text = `export const x = 1${' + 1'.repeat(100_000)};`;
    expect(findErrors(text)).toEqual(['too-deep 1:1']);
    expect(outline([{ path: 'a.ts', text }])).toEqual([]);
  });

  it('does not affect the next file if it is nested too deeply', () => {
    // The parser remembers offsets where no arrow function begins. In the next file, some do.
    const deep = `x = ${'(a, b) + '.repeat(3)}${'('.repeat(60_000)}`;
    const next = 'x = (a, b) => 1 + f((a, b) => 2, (a, b) => 3);\nlet y = Date;';
    const errors = checkStructure([
      { path: 'a.ts', text: deep },
      { path: 'b.ts', text: next },
    ]);
    expect(errors.map(({ path, rule }) => `${path} ${rule}`)).toEqual(['a.ts too-deep', 'b.ts clock']);
  });

  it('has no errors if it is empty', () => {
    for (const text of ['', '\uFEFF', '\n', '\r\n', '// nothing']) expect(findErrors(text)).toEqual([]);
  });

  it('is checked completely if it is long', () => {
    const line = 'export const f = (x: number): number => x + 1; // and so on\n';
    expect(findErrors(`${line.repeat(5000)}Date;`)).toEqual(['clock 5001:1']);
    expect(findErrors('\0'.repeat(100_000))).toHaveLength(50);
  });

  it('is checked whatever its name is', () => {
    for (const path of ['x.d.ts', 'x.json', '__proto__', '', '../x.ts']) {
      expect(findErrors('let x: number = Date;', {}, path)).toEqual(['clock 1:17']);
    }
  });
});

describe('for any text', () => {
  /** Tokens that matter to a rule. */
  const anyToken = fc.constantFrom(
    ...['Date', 'Promise', 'async ', 'await ', 'this.x', ' = ', '() => ', '{', '}', '(', ')', '[', ']'],
    ...['class A ', 'static ', 'extends ', 'Map', '#x', 'let ', 'const ', 'import ', 'export ', 'from ', '"'],
    ...['`', '${', "'./x.ts'", '// @ts-ignore\n', '/*', '*/', '///', '<reference path="x" />', 'get ', '/'],
    ...['function ', '.bind(this)', '.push', ';', ',', ':', '?', '=>', 'new ', 'with', 'Symbol', 'require'],
    ...['import.meta', 'namespace N', 'declare ', 'accessor ', '\0', '\uFEFF', '\r\n', '\n', '\u2028', '𝔇'],
    ...['constructor', '__proto__', 'Math', '.random', 'as const', 'enum ', '@', '<', '>', '..', '1n', '\\'],
  );
  const anyText = fc.oneof(
    fc.string({ unit: fc.integer({ min: 0, max: 0x10ffff }).map((code) => String.fromCodePoint(code)) }),
    fc
      .array(fc.oneof({ weight: 9, arbitrary: anyToken }, fc.string()), { maxLength: 40 })
      .map((all) => all.join('')),
  );

  it('the checker does not throw, and all places are valid', () => {
    fc.assert(
      fc.property(anyText, (text) => {
        const lines = text.replace(/^\uFEFF/, '').split(/\r\n|[\n\r\u2028\u2029]/);
        const files = [{ path: 'a.ts', text }];
        const inFile = ({ line, column }: { line: number; column: number }) =>
          line >= 1 && column >= 1 && column <= (lines[line - 1]?.length ?? -1) + 1;
        expect(checkStructure(files).filter((error) => !inFile(error))).toEqual([]);
        expect(outline(files).filter((place) => !inFile(place))).toEqual([]);
        expect(outline(files).every(({ line, endLine }) => line <= endLine && endLine <= lines.length)).toBe(
          true,
        );
      }),
      { numRuns: 200 },
    );
  });

  it('the errors of a file do not depend on other files', () => {
    fc.assert(
      fc.property(anyText, anyText, (first, second) => {
        const alone = checkStructure([{ path: 'b.ts', text: second }]);
        const after = checkStructure([
          { path: 'a.ts', text: first },
          { path: 'b.ts', text: second },
        ]);
        expect(after.filter(({ path }) => path === 'b.ts')).toEqual(alone);
      }),
    );
  });
});
