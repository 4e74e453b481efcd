import fc from 'fast-check';
import { expect, it } from 'vitest';
import { adjustmentsOf } from '../../src/term/gradebook/facts/book/rows-of.ts';
import { indexOf } from '../../src/term/lookup.ts';

const keys = fc.array(fc.constantFrom('ada', 'bob', 'cy', 'dee'), { maxLength: 3 });

it('finds the rows that a filter would, in their order', () => {
  fc.assert(
    fc.property(fc.array(fc.record({ keys })), keys, (rows, wanted) => {
      const found = indexOf(rows, (row) => row.keys)(wanted);
      expect(found).toEqual(rows.filter((row) => row.keys.some((key) => wanted.includes(key))));
    }),
    { seed: 1 },
  );
});

it('reads each adjustment once for a whole class, and again for a changed book', () => {
  let readCount = 0;
  const logins = Array.from({ length: 50 }, (_, i) => `student${i}`);
  const adjustments = logins.map((login) => ({
    get login() {
      readCount++;
      return login;
    },
  }));
  const book = { adjustments };
  for (const login of logins) expect(adjustmentsOf(book, login)).toHaveLength(1);
  expect(readCount).toBe(logins.length);
  expect(adjustmentsOf({ ...book, adjustments: [] }, 'student0')).toEqual([]);
});
