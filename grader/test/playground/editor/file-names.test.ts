import fc from 'fast-check';
import { expect, it } from 'vitest';
import { refusalOf } from '../../../src/playground/editor/file-names.ts';
import { selectIn } from '../../../src/submissions/selection.ts';

const lab = { patterns: ['**/*.ts'], given: ['messages.ts'] };
const existing = ['messages.ts', 'a.ts', 'roles/b.ts'];

it.each(['quorum.ts', 'roles/leader.ts', 'blåbær 2.ts', 'console.ts'])('accepts %s', (path) => {
  expect(refusalOf(path, existing, lab)).toBeUndefined();
});

it.each([
  ['', /Type a name/],
  ['a.ts', /already exists/],
  ['messages.ts', /already exists/],
  ['Messages.ts', /clashes with messages\.ts/],
  ['Roles/c.ts', /clashes with roles\/b\.ts/],
  ['a.ts/c.ts', /clashes with a\.ts/],
  ['../c.ts', /invalid path/],
  ['/c.ts', /invalid path/],
  ['roles\\c.ts', /invalid characters/],
  ['<b>.ts', /invalid characters/],
  [`${'c'.repeat(200)}.ts`, /too long/],
  ['c.js', /end with \.ts/],
  ['c.test.ts', /own tests/],
  ['aux.ts', /Windows/],
  ['node_modules/c.ts', /wouldn't read/],
  ['.lab/c.ts', /wouldn't read/],
])('refuses "%s"', (path, reason) => {
  expect(refusalOf(path, existing, lab)).toMatch(reason);
});

it('refuses the file after the 60th, without counting given ones', () => {
  const own = Array.from({ length: 60 }, (_, i) => `${i}.ts`);
  expect(refusalOf('c.ts', ['messages.ts', ...own.slice(1)], lab)).toBeUndefined();
  expect(refusalOf('c.ts', own, lab)).toMatch(/at most 60 files/);
});

it('accepts only names that grading takes', () => {
  const piece = fc.constantFrom(
    'a',
    'A',
    'b',
    '.',
    '/',
    '.ts',
    '.test',
    'roles',
    'node_modules',
    '_',
    ' ',
    ':',
  );
  const name = fc.array(piece, { maxLength: 5 }).map((pieces) => `${pieces.join('')}.ts`);
  const wanted = { id: 'lab9', folder: 'lab9-x', files: lab.patterns, given: lab.given };
  fc.assert(
    fc.property(name, (path) => {
      fc.pre(refusalOf(path, existing, lab) === undefined);
      const entries = [...existing, path].map((one) => ({ path: one, mode: '100644', id: '', size: 1 }));
      expect(selectIn(entries, wanted, '', 'The folder').taken.at(-1).path).toBe(path);
    }),
    { seed: 1 },
  );
});
