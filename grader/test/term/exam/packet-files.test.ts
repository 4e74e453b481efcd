import fc from 'fast-check';
import { expect, it } from 'vitest';
import { packetId, packetPath } from '../../../src/term/gradebook/folder/packet-files.ts';

it('different packets have different ids and paths, even if names contain dashes', () => {
  const name = fc.record({
    lab: fc.constantFrom('lab4', 'lab5'),
    group: fc.stringMatching(/^[ab][ab-]{0,3}$/),
    login: fc.stringMatching(/^[ab][ab-]{0,3}$/),
  });
  fc.assert(
    fc.property(name, name, (a, b) => {
      const isSame = JSON.stringify(a) === JSON.stringify(b);
      expect(packetPath('oral', a) === packetPath('oral', b)).toBe(isSame);
      expect(packetId(a) === packetId(b)).toBe(isSame);
    }),
  );
});
