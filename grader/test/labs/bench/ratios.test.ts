import { expect, it } from 'vitest';
import { formatRatio } from '../../../bench/linearizability.ts';

it('the linearizability benchmark rounds no ratio to 0', () => {
  expect([0.004727, 0.123, 12.345678].map(formatRatio)).toEqual(['0.0047', '0.12', '12.35']);
});
