import fc from 'fast-check';
import { expect, it } from 'vitest';
import { MAX_SLOT, placeIn } from '../../../labs/paxos-common/messages.ts';

it('gives two places the same key only if they are the same, with rounds of any size', () => {
  const number = fc.constantFrom(-1, 0, 1, 2, 3, 0.5, MAX_SLOT, MAX_SLOT + 1, 3 * 2 ** 32, 2 ** 52);
  fc.assert(
    fc.property(number, number, number, number, (slot, rnd, otherSlot, otherRnd) => {
      const isSame = slot === otherSlot && rnd === otherRnd;
      expect(placeIn(slot, rnd) === placeIn(otherSlot, otherRnd)).toBe(isSame);
    }),
    { numRuns: 1000 },
  );
});
