import { expect, it } from 'vitest';
import { searchingWhereNeeded } from '../../src/judging/judge/scored-runs.ts';

const lab = {
  manifest: {
    parts: [{ id: 'core' }, { id: 'extra', isOptional: true }],
    stages: [{ id: 'one' }, { id: 'two' }],
  },
};
const CHECKS = [
  { id: 'late', part: 'core', stage: 'two' },
  { id: 'early', part: 'core', stage: 'one' },
  { id: 'basic', part: 'core', stage: 'one', isBasic: true },
  { id: 'extra-basic', part: 'extra', stage: 'two', isBasic: true },
  { id: 'extra-random', part: 'extra', stage: 'two' },
];
const SEARCHING = ['late', 'early', 'extra-random'];
const UNSAFE = { verdict: 'fail', failure: { guarantee: { kind: 'safety' } } };

/** `first` and `second` are the outcomes that don't pass, without the search and with it. */
async function judge(first, second = {}) {
  const searched = [];
  const search = searchingWhereNeeded(
    lab,
    CHECKS,
    async ({ ids = CHECKS.map(({ id }) => id), defersSearch }) => {
      if (!defersSearch) searched.push(...ids);
      const outcomeOf = (id) =>
        defersSearch ? { needsSearch: SEARCHING.includes(id), ...first[id] } : second[id];
      return {
        outcomes: ids.map((id) => ({ id, verdict: 'pass', ...outcomeOf(id) })),
        declared: ids,
        starts: 1,
      };
    },
  );
  const { outcomes } = await search({});
  return {
    searched,
    failed: outcomes.filter(({ verdict }) => verdict === 'fail').map(({ id }) => id),
    search,
  };
}

it('searches stage by stage, and optional parts last', async () => {
  expect((await judge({})).searched).toEqual(['early', 'late', 'extra-random']);
});

it('does not search once the score is limited, also not with secret seeds', async () => {
  const { searched, search } = await judge({ basic: { verdict: 'fail' } });
  await search({ seeds: [2] });
  expect(searched).toEqual([]);
});

it('does not search in an optional part that earns nothing', async () => {
  expect((await judge({ 'extra-basic': { verdict: 'fail' } })).searched).toEqual(['early', 'late']);
});

it('has the same result whether or not checks ran after the one that limits the score', async () => {
  expect((await judge({}, { early: UNSAFE, late: UNSAFE })).failed).toEqual(['early']);
});

it('does not count a check as passed before its search', async () => {
  const amended = [];
  await searchingWhereNeeded(lab, CHECKS, async (_, amend) => {
    amended.push(amend({ id: 'early', verdict: 'pass', needsSearch: true }));
    return { outcomes: [], declared: [], starts: 1 };
  })({});
  expect(amended).toMatchObject([{ verdict: 'inconclusive' }]);
});
