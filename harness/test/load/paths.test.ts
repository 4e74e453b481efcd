import { posix } from 'node:path';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { basenameOf, dirnameOf, joinPath } from '../../src/load/source/paths.ts';

const pathOf = (...names) =>
  fc.array(fc.constantFrom(...names), { minLength: 1, maxLength: 5 }).map((list) => list.join('/'));

it('resolves an import as Node does', () => {
  const file = pathOf('a', 'b.ts', '..', 'c\\d');
  const specifier = pathOf('a', '', '.', '..', '...').map((path) => `./${path}`);
  fc.assert(
    fc.property(file, specifier, (from, name) => {
      expect(joinPath(dirnameOf(from), name)).toBe(posix.join(posix.dirname(from), name).replace(/\/$/, ''));
      expect(basenameOf(from)).toBe(posix.basename(from));
    }),
    { seed: 1 },
  );
});
