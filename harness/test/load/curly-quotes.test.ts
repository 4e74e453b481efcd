import { expect, it } from 'vitest';
import { checkStructure } from '../../src/load/structure/check.ts';

const errorsIn = (code: string) =>
  checkStructure([{ path: 'a.ts', text: `export const first = 1;\n${code}\n` }]).map(({ line, message }) => [
    line,
    message.includes('curly quote'),
  ]);

it.each([
  'export const a = “x”;\nexport const b = “y”;',
  'export const a = { type: ‘x’ };',
  'export const a = "x”;',
  "export const a = [‘x'];",
  'export const a = „this or that“;',
])('names the curly quotes in %j once', (code) => {
  expect(errorsIn(code)).toEqual([[2, true]]);
});

it.each(["export const a = 'it’s' +;", 'export const a = ; // “x”'])(
  "doesn't blame the text or the comment in %j",
  (code) => {
    expect(errorsIn(code)).toEqual([[2, false]]);
  },
);
