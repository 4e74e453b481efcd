import fc from 'fast-check';
import { expect, it } from 'vitest';
import { groupsOf, searchGroups } from '../../../../src/authoring/audit/changes/group-search.ts';

/** `finding(members, check)` is 'harm', 'failure' or nothing. */
const judgeOf = (finding) => async (groups) =>
  groups.flatMap((group) => {
    const check = group.checks.find((one) => finding(group.members, one));
    return check === undefined ? [] : { ...group, check, isHarm: finding(group.members, check) === 'harm' };
  });
const checks = ['a', 'b', 'c'];

it('puts each change in one group, apart from those on its lines', () => {
  const lines = fc.array(fc.record({ bundleLines: fc.array(fc.nat(9), { minLength: 1, maxLength: 3 }) }));
  fc.assert(
    fc.property(lines, fc.integer({ min: 1, max: 5 }), (changes, size) => {
      const groups = groupsOf(changes, size);
      expect(groups.flatMap((group) => group.map((one) => changes.indexOf(one))).sort()).toEqual(
        [...changes.keys()].sort(),
      );
      for (const group of groups) {
        const used = group.flatMap(({ bundleLines }) => [...new Set(bundleLines)]);
        expect(new Set(used).size).toBe(used.length);
        expect(group.length).toBeLessThanOrEqual(size);
      }
    }),
    { seed: 1 },
  );
  expect(groupsOf([{ bundleLines: [1] }, { bundleLines: [2] }], 2)).toHaveLength(1);
});

it('finds each change that fails alone, also behind another failure', async () => {
  const change = fc.record({
    check: fc.constantFrom(...checks, 'none', 'none'),
    finding: fc.constantFrom('harm', 'failure'),
  });
  const judge = judgeOf((members, check) => members.find((one) => one.check === check)?.finding);
  await fc.assert(
    fc.asyncProperty(fc.array(change, { maxLength: 20 }), async (members) => {
      const found = await searchGroups([{ members, checks }], judge);
      expect(
        found.map((one) => `${one.members.map((m) => members.indexOf(m))} ${one.check} ${one.isHarm}`).sort(),
      ).toEqual(
        members
          .flatMap((m, i) => (m.check === 'none' ? [] : `${i} ${m.check} ${m.finding === 'harm'}`))
          .sort(),
      );
    }),
    { seed: 1 },
  );
});

it('returns the smallest group for harm that no half shows', async () => {
  const judge = judgeOf(
    (members, check) => check === 'b' && members.includes(1) && members.includes(2) && 'harm',
  );
  const found = await searchGroups([{ members: [0, 1, 2, 3, 4, 5, 6, 7], checks }], judge);
  expect(found).toMatchObject([{ members: [0, 1, 2, 3], check: 'b', isHarm: true }]);
});
