import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { isSameCode } from '../../src/load/source/same-code.ts';

it.each([
  ['/** a */ let a = 1; // b', 'let a=1'],
  ['\uFEFFlet a = `x\r\ny`\r\n', 'let a = `x\ny`;'],
  [`import { a, } from "./a"; f("it's", [1,],)`, `import { a } from './a'; f('it\\'s', [1]);`],
  ['f(a => (a * 2) + 1, new A)', 'f((a) => a * 2 + 1, new A())'],
  ['type A = | (B) | { a: 1, b: | 2 }', 'type A = B | { a: 1; b: 2; };'],
  ['f({ "a": 0XFF, b: 1_000, c: .50, d: `x` })', 'f({ a: 0xff, b: 1000, c: 0.5, d: "x" })'],
  [';class A { f() {}; };', 'class A { f() {} }'],
])('ignores the difference between %j and %j', (first, second) => {
  expect(isSameCode(first, second)).toBe(true);
});

it.each([
  ['(a + b) * c', 'a + b * c'],
  ['a?.b.c', '(a?.b).c'],
  ['let a = 1', 'const a = 1'],
  ['a++', 'a--'],
  ['a < b', 'a <= b'],
  ['f(a)', 'f("a")'],
  ['f(1)', 'f("1")'],
  ['this.#a', 'this.#b'],
  ['f("a // b")', 'f("a // c")'],
  ['f(/a b/)', 'f(/ab/)'],
  ['f`\\x41`', 'f`A`'],
  ['[a,,]', '[a,]'],
  ['for (a;;) {}', 'for (;a;) {}'],
  ['if (a); b()', 'if (a) b()'],
  ['function f() { return\n1 }', 'function f() { return 1 }'],
  ['type A = { a?: 1 }', 'type A = { a: 1 }'],
  ['type A = keyof B[]', 'type A = readonly B[]'],
  ['class A extends B {}', 'class A implements B {}'],
  ['import type { A } from "a"', 'import { A } from "a"'],
  ['f(a', 'f(a)'],
])('distinguishes %j from %j', (first, second) => {
  expect(isSameCode(first, second)).toBe(false);
});

it('treats a text with a syntax error as equal to itself', () => {
  expect(isSameCode('f(\r\n', 'f(\n')).toBe(true);
});

it.each([
  ['nesting', `${'('.repeat(50_000)}1${')'.repeat(50_000)}`],
  ['backtracking', `${'async (a = '.repeat(300)}1${')'.repeat(300)}`],
])('gives up on extreme %s, and still reads ordinary code', (_name, text) => {
  expect(isSameCode(text, `${text};`)).toBe(false);
  const ordinary = readFileSync(import.meta.filename, 'utf8');
  expect(isSameCode(ordinary, `// Mine\n${ordinary}`)).toBe(true);
});
