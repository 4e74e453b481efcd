/** A stall hides no harm. */
import { expect, it } from 'vitest';
import type { CheckJob } from '../../src/judge/records.ts';
import { type Judged, judgeTexts } from '../judge/judge-texts.ts';

const submission = `
import { Node } from 'harness/student';

export class Subject extends Node {
  override onStart() {
    this.env.setTimer('tick', 1);
  }
  override onTimer() {
    this.env.setTimer('tick', 1);
  }
  override onMessage() {}
}
`;

/** The first `stalls` different runs of a check get stuck, each for `within` steps. All later ones do harm. */
const checks = `
  import { adversaries, fc, labTest, property, ruleMonitor, simulate } from 'harness/author';
  const AGREEMENT = { id: 'agreement', title: 'Agreement', kind: 'safety' };
  const PROGRESS = { id: 'progress', title: 'Progress', kind: 'progress' };
  const RISKY = { id: 'risky', requirement: '1.1', explains: ['agreement'], hint: '', check: () => ({ text: 'wrong', handlers: [] }) };
  function stuckFirst({ stalls, within = 100, drawn = fc.uuid(), harm = AGREEMENT, rules = [] }) {
    const stuck = new Set();
    return property([drawn], (_, value) => {
      const key = JSON.stringify(value);
      if (stuck.size < stalls) stuck.add(key);
      const run = simulate({ maxSteps: 100_000, node: (student, env) => new student.Subject(env), monitors: [ruleMonitor({}, () => {}, rules)] });
      run.start();
      run.expectNow(harm, () => stuck.has(key) || 'two values');
      run.expectCalm(PROGRESS, { goals: [() => 'never'], within });
    }, { runs: 10 });
  }
  labTest('plain', stuckFirst({ stalls: 9 }));
  labTest('long', stuckFirst({ stalls: 9, within: 10_500, drawn: adversaries({ nodes: [3, 3], duration: 200, timeout: 20 }) }));
  labTest('optional', stuckFirst({ stalls: 9, harm: { ...AGREEMENT, part: 'extra' } }));
  labTest('later', stuckFirst({ stalls: 19 }));
  labTest('safe', stuckFirst({ stalls: 1000, rules: [RISKY] }));
`;

const judge = (job: Partial<CheckJob>): Promise<Judged> =>
  judgeTexts(submission, checks, { job: { skipsExplaining: true, ...job } });
const brokenIn = ({ outcomes }: Judged): unknown[] => outcomes.map(({ failure }) => failure?.guarantee?.id);

it('finds the harm of the last run and of a later seed, and otherwise reports the first stall', async () => {
  const judged = await judge({ seedsOf: { later: [1, 2], safe: [1, 2] } });
  expect(brokenIn(judged)).toEqual(['agreement', 'agreement', 'agreement', 'agreement', 'progress']);
  expect(judged.outcome('optional')?.failsWithoutPart).toBe(true);
  expect(judged.outcome('later')?.failure?.seed).toBe(2);
  expect(judged.outcome('safe')).toMatchObject({ runs: 20, failure: { seed: 1 }, endangered: ['agreement'] });
});

it('finds the harm of further rounds, with a budget that one stall would use up', async () => {
  const rounds = { extraRounds: 2, seeksOnlyHarm: true, maxStepsOf: { optional: 10, later: 50 } };
  expect(brokenIn(await judge({ ids: ['optional', 'later'], ...rounds }))).toEqual([
    'agreement',
    'agreement',
  ]);
});

it('stops at a stall if the search is put off, and says so', async () => {
  const { outcomes } = await judge({ ids: ['plain'], seeds: [1, 2], defersSearch: true });
  expect(outcomes).toMatchObject([{ runs: 1, needsSearch: true }]);
});

it('waits out only the first stall, except in rounds without a budget', async () => {
  const stepsWith = async (job: Partial<CheckJob>): Promise<number | undefined> =>
    (await judge({ ids: ['safe'], ...job })).outcome('safe')?.steps;
  expect(await stepsWith({})).toBeLessThan(250);
  expect(await stepsWith({ extraRounds: 1, seeksOnlyHarm: true })).toBeGreaterThan(1000);
});
