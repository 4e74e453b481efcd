import { describe, expect, it } from 'vitest';
import { tokensOf } from '../../src/term/similarity/tokens.ts';

const kindsOf = (text: string) => tokensOf(text)?.kinds;
const countOf = (text: string) => kindsOf(text)?.length;

describe('the tokens of a program', () => {
  it('ignore names, semicolons, commas, comments and imports', () => {
    expect(kindsOf('const a = f(b, 1); // what')).toEqual(kindsOf('const other = g(\n  c,\n  2,\n)'));
    expect(kindsOf("const a = 'x';")).not.toEqual(kindsOf('const a = 1;'));
    expect(kindsOf("import { a } from './a.ts';\nimport b from 'b';")).toEqual([]);
  });

  it.each([
    ['if (a < b.c) f();', 'if (!(b.c <= a)) { f(); }'],
    [
      "if (a.t === 'x') f(); else if ('y' === a.t) g(1);",
      "switch (a.t) { case 'x': f(); break; case 'y': g(1); }",
    ],
    ['if (a) { f(b as B); }', 'if (!a) return; f(b);'],
  ])('are the same for %s and %s', (one, other) => {
    expect(kindsOf(one)).toEqual(kindsOf(other));
  });

  it('tell a regular expression from a division', () => {
    expect(countOf('f(/[/"]/g);')).toBe(countOf('f(1);'));
    expect(countOf('f(c / d);')).toBeGreaterThan(countOf('f(1);'));
  });

  it('are undefined for deeply nested code', () => {
    expect(tokensOf(`const a = ${'('.repeat(60_000)}1${')'.repeat(60_000)};`)).toBeUndefined();
  });

  const emptyClass = countOf('class A { }') ?? 0;

  it.each([
    'on = (m) => { this.rnd = m.rnd; };',
    'private on = { prepare: (m) => { this.rnd = m.rnd; } };',
    'on = { prepare(m) { this.rnd = m.rnd; } };',
    'on = new Map([["prepare", [(m) => this.take(m)]]]);',
    'on = wrap(class { prepare(m) { return m; } });',
  ])('contain the function in the field %s', (field) => {
    expect(countOf(`class A { ${field} }`)).toBeGreaterThan(emptyClass + 10);
  });

  it.each(['rnd: Round = -1;', 'private votes = new Map<string, number[]>();', 'a; b = [1, { c: 2 }];'])(
    'ignore the field %s',
    (field) => {
      expect(countOf(`class A { ${field} }`)).toBe(emptyClass);
    },
  );
});
