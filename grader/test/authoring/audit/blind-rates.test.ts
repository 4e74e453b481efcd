import { expect, it } from 'vitest';
import { formatFates, formatRates } from '../../../src/cli/staff/authoring/audit-blind.ts';

const common = { check: 'limited', official: ['limited', 'limited', 'limited'] };
const rare = { check: 'unnoticed', official: ['held for review', 'unnoticed', 'held for review'] };

it('says with how many seeds a rare bug shows', () => {
  expect(formatFates(common)).toBe('limited');
  expect(formatFates(rare)).toBe(
    'unnoticed in --check; in official grading, held for review with 2 and unnoticed with 1 of 3 seeds',
  );
});

it('counts each bug once for each seed', () => {
  const rates = formatRates([common, rare]).replace(/ +/g, ' ');
  expect(rates).toContain('--check 1 0 0 1 1 of 2');
  expect(rates).toContain('grading, 3 seeds 3 2 0 1 5 of 6');
});
