/** A kept judge process gives the outcomes of a new one, with less work. */
import { expect, it } from 'vitest';
import { KeptJudge } from '../../src/judge/kept-judge.ts';
import type { CheckJob, Outcome } from '../../src/judge/records.ts';
import { type Judgement, runChecks } from '../../src/judge/supervisor.ts';
import { judgeTexts } from './judge-texts.ts';

const submission = `
import { Node } from 'harness/student';

export class Subject extends Node {
  override onStart() {
    this.env.setTimer('tick', 10);
  }
  override onTimer() {
    this.env.setTimer('tick', 10);
  }
  override onMessage() {}
}

export function hoard() {
  const kept = [];
  for (;;) kept.push(new Array(1_000_000).fill(0));
}
`;

const RUNS = 10;

/** Each run of `risky` has a dangerous step. `count` fails with the number of runs that its process has made. */
const checks = `
  import { adversaries, labTest, property, ruleMonitor, simulate } from 'harness/author';
  const AGREEMENT = { id: 'agreement', title: 'Agreement', kind: 'safety' };
  const RISKY = { id: 'risky', requirement: '1.1', explains: ['agreement'], hint: '', check: () => ({ text: 'wrong', handlers: [] }) };
  let count = 0;
  function play(schedule) {
    count++;
    const run = simulate({ schedule, node: (student, env) => new student.Subject(env), monitors: [ruleMonitor({}, () => {}, [RISKY])] });
    run.expectAlways(AGREEMENT, () => true);
    run.start();
    run.play();
  }
  labTest('risky', property([adversaries({ nodes: [3, 3], duration: 200, timeout: 20 })], (_, schedule) => play(schedule), { runs: ${RUNS} }));
  labTest('count', () => { throw new Error(String(count)); });
  labTest('hoards', (student) => { student.hoard(); });
`;

const USUAL: Partial<CheckJob> = { ids: ['risky', 'count'], defersSearch: true };
const SEARCH: Partial<CheckJob> = { ids: ['risky', 'count'] };

/** Runs the jobs one after the other, and returns the judgment of the last. */
function judgeInTurn(jobs: readonly Partial<CheckJob>[]): ReturnType<typeof judgeTexts> {
  const judge: typeof runChecks = async (job, options) => {
    const kept = new KeptJudge();
    const judgments: Judgement[] = [];
    for (const changes of jobs) judgments.push(await runChecks({ ...job, ...changes }, { ...options, kept }));
    await kept.close(options.guardMs);
    return judgments.at(-1);
  };
  const exports = { Subject: 'subject.ts', hoard: 'subject.ts' };
  return judgeTexts(submission, checks, { judge, job: { exports, skipsExplaining: true } });
}

const countIn = async (jobs: readonly Partial<CheckJob>[]): Promise<number> =>
  Number((await judgeInTurn(jobs)).outcome('count').failure.message.match(/\d+/)[0]);
const withoutTime = ({ ms: _, ...outcome }: Outcome): Omit<Outcome, 'ms'> => outcome;

it('searches in the process of the usual runs, with the outcome of a new one, and leaves no process', async () => {
  const alone = await judgeInTurn([SEARCH]);
  const later = await judgeInTurn([USUAL, SEARCH]);
  expect(alone.outcome('risky').runs).toBeGreaterThan(RUNS);
  expect(withoutTime(later.outcome('risky'))).toEqual(withoutTime(alone.outcome('risky')));
  expect(later).toMatchObject({ starts: 0, declared: alone.declared, leftProcesses: [] });
});

it('repeats only the last of the usual runs when it searches', async () => {
  const apart = (await countIn([USUAL])) + (await countIn([SEARCH]));
  expect(await countIn([USUAL, SEARCH])).toBe(apart - (RUNS - 1));
});

it('does not take the runs of one seed for those of another', async () => {
  const other = { ...SEARCH, seeds: [2] };
  const apart = (await countIn([USUAL])) + (await countIn([other]));
  expect(await countIn([USUAL, other])).toBe(apart);
});

it('replaces a kept process that breaks down', async () => {
  const { verdicts, leftProcesses } = await judgeInTurn([USUAL, { ...USUAL, ids: ['hoards', 'risky'] }]);
  expect(verdicts).toEqual({ hoards: 'fail', risky: 'pass' });
  expect(leftProcesses).toEqual([]);
});
