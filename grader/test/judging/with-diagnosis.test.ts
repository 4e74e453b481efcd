import { describe, expect, it } from 'vitest';
import { marksOf } from '../../src/judging/result/marks.ts';
import { addDiagnosis } from '../../src/judging/result/with-diagnosis.ts';

const path = 'disk.ts';
const outline = [{ name: 'Disk.save', path, line: 3, column: 1, endLine: 9 }];
const lineOf = (line: number, rank: number) => ({ path, line, rank, code: 'save();', values: [] });
const chain = [
  { text: 'in save', step: 40, lines: [lineOf(4, 2), lineOf(5, 0)] },
  { text: 'in save, which wrote x', lines: [lineOf(6, 1)] },
];
const repair = { path, line: 7, how: 'without this statement' };

function diagnosed(diagnosis = {}, options = {}, run = undefined) {
  const failure = { kind: 'property', message: '', counterexample: [], run };
  addDiagnosis(failure, { chain, steps: [], ran: {}, ...diagnosis }, outline, options);
  return failure;
}

describe('a diagnosed failure', () => {
  it('has the chain, whose deciding lines are its suspects', () => {
    const suspects = [5, 6].map((line) => ({ path, line, fn: 'Disk.save', reason: 'led to the failure' }));
    expect(diagnosed()).toMatchObject({ chain, suspects });
    expect(diagnosed({ chain: chain.slice(0, 1) }).suspects).toHaveLength(1);
    expect(diagnosed({ chain: [] })).not.toHaveProperty('chain');
  });

  it('says nothing about a repair, and marks no line', () => {
    const failure = diagnosed({ repair });
    expect(failure).toEqual(diagnosed());
    expect(marksOf(failure)).toEqual([]);
  });

  it('marks the repair if the course suggests edits', () => {
    expect(marksOf(diagnosed({ repair }, { suggestEdits: true }))).toEqual([
      { path, line: 7, fn: 'Disk.save', note: 'The run passes without this statement.' },
    ]);
  });

  it('says whether a line was edited since the last check', () => {
    const { suspects } = diagnosed({}, { changed: { [path]: [6], 'log.ts': [5] } });
    expect(suspects.map(({ isChanged }) => isChanged)).toEqual([undefined, true]);
  });
});

describe('the steps of a chain', () => {
  /** Its time is its number in the whole run. */
  const stepOf = (step: number, time: number, send?: number) => ({
    ...{ step, time, node: 0, effects: [], clock: [time] },
    event: { type: 'deliver', from: 0, message: { type: 'm' }, ...(send && { send }) },
  });
  const shortened = {
    steps: 50,
    shownSteps: [10, 30, 40],
    trace: { nodes: [0], length: 50, steps: [stepOf(1, 10), stepOf(2, 30), stepOf(3, 40, 2)] },
    firstViolation: { step: 3, rule: 'r' },
    evidence: {
      steps: [
        { step: 3, role: 'wrong' },
        { step: 1, role: 'context' },
      ],
    },
  };
  const { run } = diagnosed({ steps: [stepOf(20, 20, 10), stepOf(40, 40, 30)] }, {}, shortened);

  it('join those of a shortened run, which get new numbers', () => {
    expect(run.shownSteps).toEqual([10, 20, 30, 40]);
    expect(run.trace.steps).toEqual([stepOf(1, 10), stepOf(2, 20, 1), stepOf(3, 30), stepOf(4, 40, 3)]);
    expect(run.firstViolation.step).toBe(4);
  });

  it.each([
    [3, [1, 2]],
    [100, undefined],
  ])('keep their changes of the logs, unless a report with %i slots may lack some', (length, expected) => {
    const logChanges = Array.from({ length }, (_, slot) => ({ node: 0, slot }));
    const steps = shortened.trace.steps.map((one, i) => ({ ...one, logRange: i === 0 ? [0, 1] : [3, 3] }));
    const trace = { ...shortened.trace, steps, logChanges };
    const { run } = diagnosed(
      { steps: [{ ...stepOf(20, 20), logRange: [1, 2] }] },
      {},
      { ...shortened, trace },
    );
    expect(run.trace.steps[1].logRange).toEqual(expected);
  });

  it('keep their lost message when they become the last write', () => {
    const evidence = { steps: [{ step: 1, role: 'context', missed: 0 }] };
    const { run } = diagnosed({ steps: [stepOf(10, 10)], writeStep: 10 }, {}, { ...shortened, evidence });
    expect(run.evidence.steps).toEqual([{ step: 1, role: 'write', missed: 0 }]);
  });

  it('rank after the failure and before its context, and keep their roles', () => {
    expect(run.evidence.steps).toEqual([
      { step: 4, role: 'wrong' },
      { step: 2, role: 'context' },
      { step: 1, role: 'context' },
    ]);
  });
});
