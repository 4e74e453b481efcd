import { expect, it } from 'vitest';
import { situationFaults } from '../../../src/authoring/audit/situations.ts';

it('requires that several runs reach each situation', () => {
  const lab = { requirements: [{ id: '5.1' }] };
  const faultsWith = (count) => situationFaults(lab, [{ requirement: '5.1', title: 'a late vote', count }]);
  expect(faultsWith(3)).toEqual([]);
  expect(faultsWith(2)).toEqual([
    'the situation “a late vote” (5.1) occurs in 2 public runs, so a bug there could pass; it needs 3',
  ]);
});
