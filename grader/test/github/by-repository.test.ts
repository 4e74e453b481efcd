import fc from 'fast-check';
import { expect, it } from 'vitest';
import { byRepository } from '../../src/platforms/github/by-repository.ts';
import { isSameRepository } from '../../src/term/gradebook/facts/tables/collected.ts';

const repository = fc.record({
  name: fc.constantFrom('a', 'A', 'b', '1'),
  id: fc.constantFrom(undefined, 1, 2),
});

it('finds the rows that reading all of them would find', () => {
  fc.assert(
    fc.property(fc.array(fc.option(repository, { nil: undefined })), repository, (rows, wanted) => {
      expect(byRepository(rows, (row) => row)(wanted)).toEqual(
        rows.filter((row) => row !== undefined && isSameRepository(row, wanted)),
      );
    }),
    { seed: 1, numRuns: 100 },
  );
});
