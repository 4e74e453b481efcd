import { expect, it } from 'vitest';
import { findSimilarFile } from '../../src/load/similar-file.ts';
import { checkStructure } from '../../src/load/structure/index.ts';

const LINES = `export class A {
  f(a: number,
    b: number) {
    for (const c of ['{', /{/]) { // {
      if (a > b) {
        a++;
      }
      b++;
    }
  }
  g() {}
}`.split('\n');
const errorsOf = (lines) => checkStructure([{ path: 'a.ts', text: lines.join('\r\n') }]);

it.each([7, 9, 10, 12])('points to the line before the missing brace of line %i', (line) => {
  expect(errorsOf(LINES.toSpliced(line - 1, 1))).toMatchObject([{ rule: 'syntax', line: line - 1 }]);
});

it.each([
  [5, 'if (a > b)', '`{` is missing'],
  [8, '}', 'Remove'],
  [5, 'if (a and b) {', '&&'],
  [5, 'if a > b {', 'parentheses'],
  [5, 'for (int x : xs) {', 'const x of'],
  [8, 'int x = 0;', 'after the name'],
])('gives one error with the fix for line %i: %s', (line, code, fix) => {
  expect(errorsOf(LINES.with(line - 1, `      ${code}`))).toMatchObject([
    { line, message: expect.stringContaining(fix) },
  ]);
});

it.each(['My-Node.ts', 'MyNode.ts', 'my_node.ts', 'src/my-node.ts'])(
  'takes %s for a misnamed my-node.ts',
  (path) => {
    expect(findSimilarFile('my-node.ts', ['node.ts', path])).toBe(path);
  },
);
