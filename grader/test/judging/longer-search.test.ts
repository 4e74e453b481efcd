import { expect, it } from 'vitest';
import { searchingLonger } from '../../src/judging/judge/longer-search.ts';

const lab = {
  manifest: {
    parts: [{ id: 'core' }, { id: 'extra', isOptional: true }],
    stages: [{ id: 'one' }, { id: 'two' }],
    guarantees: [
      { id: 'agreement', kind: 'safety' },
      { id: 'progress', kind: 'progress' },
    ],
  },
};
const CHECKS = [
  { id: 'late', part: 'core', stage: 'two', kind: 'property' },
  { id: 'early', part: 'core', stage: 'one', kind: 'property' },
  { id: 'basic', part: 'core', stage: 'one', kind: 'example', isBasic: true },
  { id: 'hidden', part: 'core', stage: 'one', kind: 'property', hidden: true },
  { id: 'extra-basic', part: 'extra', stage: 'two', kind: 'example', isBasic: true },
  { id: 'extra-random', part: 'extra', stage: 'two', kind: 'property' },
];
const UNSAFE = { verdict: 'fail', failure: { guarantee: { kind: 'safety' } } };
const wrongStep = (guarantee) => ({ wrongSteps: [{ run: { firstViolation: { explains: [guarantee] } } }] });
const DANGEROUS = wrongStep('agreement');

/** `usual` and `further` are the outcomes that differ from a plain pass. */
async function judge(usual, further = {}) {
  const jobs = [];
  const judged = (ids, outcomes) => ({
    outcomes: ids.map((id) => ({ id, verdict: 'pass', newSteps: 1000, ...outcomes[id] })),
    declared: ids,
    starts: 1,
  });
  const search = searchingLonger(
    lab,
    CHECKS,
    async () =>
      judged(
        CHECKS.map(({ id }) => id),
        usual,
      ),
    async (job) => {
      jobs.push(job);
      return judged(job.ids, further);
    },
  );
  const { outcomes } = await search({});
  return { jobs, search, failed: outcomes.filter(({ verdict }) => verdict === 'fail').map(({ id }) => id) };
}

it.each([
  ['a dangerous step in a scripted check', { basic: DANGEROUS }],
  [
    'a dangerous step in a check that reports a stall',
    { late: { verdict: 'fail', endangered: ['agreement'] } },
  ],
  ['harm in an optional part', { 'extra-random': UNSAFE }],
])('searches the checks that can limit the score after %s', async (_, usual) => {
  expect((await judge(usual)).jobs).toMatchObject([{ ids: ['early', 'late'], seeksOnlyHarm: true }]);
});

it.each([
  ['no step is wrong', {}],
  ['a wrong step can only stop progress', { late: wrongStep('progress') }],
  ['only a hidden check sees the step', { hidden: DANGEROUS }],
  ['the score is limited', { early: DANGEROUS, basic: { verdict: 'fail' } }],
  ['the optional part is unfinished', { 'extra-basic': { verdict: 'fail' }, 'extra-random': UNSAFE }],
  [
    'harm without the optional part limits the score',
    { 'extra-random': { verdict: 'fail', failure: { ...UNSAFE.failure, isWithoutPart: true } } },
  ],
])('does not search longer if %s', async (_, usual) => {
  expect((await judge(usual)).jobs).toEqual([]);
});

it('takes nothing from the search but the first harm', async () => {
  expect((await judge({ late: DANGEROUS }, { early: UNSAFE, late: UNSAFE })).failed).toEqual(['early']);
  expect((await judge({ late: DANGEROUS }, { early: { verdict: 'fail', failure: {} } })).failed).toEqual([]);
});

it('gets fewer steps the more the usual runs took', async () => {
  const budgetAfter = async (steps) => {
    const [{ maxStepsOf }] = (await judge({ late: { ...DANGEROUS, newSteps: steps } })).jobs;
    return maxStepsOf.early + maxStepsOf.late;
  };
  expect((await budgetAfter(1000)) - (await budgetAfter(201_000))).toBeCloseTo(200_000, -1);
  expect(await budgetAfter(5_000_000)).toBeGreaterThan(100_000);
});

it('does not search with secret seeds', async () => {
  const { jobs, search } = await judge({ late: DANGEROUS });
  await search({ seeds: [2] });
  expect(jobs).toHaveLength(1);
});
