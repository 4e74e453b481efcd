import { expect, it } from 'vitest';
import { leaderRules } from '../../../labs/lab3-failure-detector/checks/rules.ts';

it('shows whom a node trusts, until it crashes', () => {
  const entries = new Map();
  const log = {
    entries,
    set: (slot, entry) => entries.set(slot, entry),
    delete: (slot) => entries.delete(slot),
  };
  const after = (type, ...effects) => {
    leaderRules([0, 1, 2], 100).view.updateLog({ node: 0, event: { type }, effects }, log);
    return entries.get(1);
  };
  const trust = (leader) => ({ type: 'emit', indication: { type: 'trust', leader } });
  expect(after('start', trust(2)).text).toBe('trusts 2');
  expect(after('timer', trust(1), trust(-1)).text).toBe('trusts no node');
  expect(after('crash')).toBeUndefined();
});
