import { expect, it } from 'vitest';
import { outcomeAfter } from './outcome-after.ts';

const NO_AMONG = [/this\.election\.among\(.*\);/g, ''];
const LEFT_TO_BANK = ["if (transaction.type !== 'reconfigure') return", 'return'];
const BANK_GRANTS = ["transaction.type === 'balance'", "!('amount' in transaction)"];
const NO_CHANGE = [/this\.configurations\.add\(.*\);/, ''];

it.each([
  ['the bank refuses the change', 5, 'rc-works', [LEFT_TO_BANK]],
  ['the bank grants the change', 5, 'rc-works', [LEFT_TO_BANK, BANK_GRANTS, NO_AMONG]],
  ['no replica takes a snapshot', 6, 'sn-restart', [['>= this.snapshotEvery', '< 0']]],
])('an optional stage is still to do if %s', async (_, lab, id, edits) => {
  const { failure } = await outcomeAfter(lab, id, ...edits);
  expect(failure.kind).toBe('not-implemented');
});

it.each([
  ['a granted change has no effect, even without among', 5, 'rc-works', [NO_CHANGE, NO_AMONG]],
  ['a valid change is refused', 5, 'rc-works', [['if (!isValid)', 'if (isValid)']]],
  ['a snapshot is not announced', 6, 'sn-restart', [[/this\.env\.emit\(\{ type: 'restore'.*/, '']]],
])('an optional stage fails if %s', async (_, lab, id, edits) => {
  const { failure } = await outcomeAfter(lab, id, ...edits);
  expect(failure.kind).toBe('property');
});
