import { describe, expect, it } from 'vitest';
import { excerptsOf } from '../../../../src/feedback/viewer/code/excerpts.ts';
import { causesOf } from '../../../../src/feedback/viewer/failure-page/related-steps.ts';
import { PINGED } from '../runs.ts';

describe('excerptsOf', () => {
  const text = [
    'a();',
    'class A {',
    '  run() {',
    '    b();',
    '    c();',
    '    d();',
    '    e();',
    '  }',
    '',
    '}',
  ];
  const files = { 'a.ts': text.join('\n') };
  const numbers = (...lines: number[]) =>
    excerptsOf(
      files,
      lines.map((line) => ({ path: 'a.ts', line })),
    ).flatMap(({ parts }) => parts.map((part) => part.map(({ number }) => number)));

  it('shows the same lines for a file with CRLF', () => {
    const marks = [{ path: 'a.ts', line: 3 }];
    expect(excerptsOf({ 'a.ts': text.join('\r\n') }, marks)).toEqual(excerptsOf(files, marks));
  });

  it('shows a function to its end, and two lines around other lines', () => {
    expect(numbers(3)).toEqual([[1, 2, 3, 4, 5, 6, 7, 8]]);
    expect(numbers(6)).toEqual([[4, 5, 6, 7, 8]]);
    expect(numbers(1, 9)).toEqual([
      [1, 2, 3],
      [7, 8, 9, 10],
    ]);
  });

  it('shows the whole function around a wrong line', () => {
    const [excerpt] = excerptsOf(files, [{ path: 'a.ts', line: 7, isWrong: true }]);
    expect(excerpt?.parts.map((part) => part.map(({ number }) => number))).toEqual([
      [1, 2, 3, 4, 5, 6, 7, 8],
    ]);
  });

  it('puts notes at their lines, and omits unknown files', () => {
    const marks = [
      { path: 'other.ts', line: 1 },
      { path: 'a.ts', line: 4, note: 'sends x', isWrong: true },
    ];
    const [excerpt, ...others] = excerptsOf(files, marks);
    expect(others).toEqual([]);
    expect(excerpt?.parts[0]?.filter(({ style }) => style === 'wrong')).toMatchObject([
      { number: 4, notes: ['sends x'] },
    ]);
  });
});

describe('causesOf', () => {
  it('returns the steps that happened before, and faults', () => {
    expect([...causesOf(PINGED.steps[10]!, PINGED)]).toEqual([1, 2, 3, 5, 6, 7, 8]);
  });
});
