import { describe, expect, it } from 'vitest';
import { planCheck } from '../../src/judging/plan/plan-check.ts';

const expected = ['tcp-echo', 'http-counter', 'races'].map((id) => ({
  id,
  title: id,
  part: 'all',
  kind: 'property',
}));
const lab = { manifest: { id: 'lab4', seed: 7, guarantees: [{ id: 'agreement' }] }, expected, checks: [] };
const plan = (purpose, ofLab = lab) => planCheck(ofLab, { safetyLimit: true, searchFactor: 20 }, purpose);
const failure = { lab: 'lab4', check: 'races', failure: {} };
const official = { type: 'official', seeds: [7, 99], patience: 1, workers: 2 };

it('gives --check, CI and official grading the same scored runs, with the public seed first', () => {
  for (const { runs, judges, scoring } of [{ type: 'check' }, { type: 'ci' }, official].map((one) =>
    plan(one),
  )) {
    expect(runs).toMatchObject({ extraRounds: 0, phases: { isThrifty: true, mayGoLonger: true } });
    expect(judges.job.seeds[0]).toBe(7);
    expect(scoring).toEqual({ checks: expected, seed: 7, safetyLimit: true, unofficial: [] });
  }
});

it('names each reason why a result is unofficial', () => {
  const of = { type: 'check', only: 'races', isDeep: true, own: { files: [] }, seed: 8 };
  expect(plan({ type: 'debugger', address: '127.0.0.1:0', of }).scoring.unofficial).toEqual(
    [/debugger/, /some checks/, /longer/, /own solution/, /seed than 7/].map((one) =>
      expect.stringMatching(one),
    ),
  );
  expect(plan({ type: 'check', seed: 7 }).scoring.unofficial).toEqual([]);
});

it.each([
  [{}, 'compare'],
  [{ only: 'races' }, 'compare'],
  [{ seed: 8 }, 'read'],
  [{ isDeep: true }, 'read'],
  [{ own: { files: [] } }, 'read'],
])('blames an edit only if the runs are those of the last check: %j', (fields, history) => {
  expect(plan({ type: 'check', ...fields }).memory.history).toBe(history);
});

it("makes the course's rounds with --deep, and shrinks every failure", () => {
  expect(plan({ type: 'check', isDeep: true }).runs).toMatchObject({
    extraRounds: 19,
    defersShrinking: false,
    phases: { isThrifty: false, mayGoLonger: false },
  });
});

it('selects checks by the start of a word', () => {
  expect(plan({ type: 'check', only: 'counter' }).judges.checks).toEqual([expected[1]]);
  expect(() => plan({ type: 'check', only: 'tp-' })).toThrow(/matches no check/);
});

describe('a replay', () => {
  it('runs one check, and limits no score', () => {
    const { runs, scoring, memory } = plan({ type: 'replay', failure });
    expect(runs).toEqual({ type: 'saved', failure });
    expect(scoring).toMatchObject({ checks: [expected[2]], only: 'races', safetyLimit: false });
    expect(memory.failures).toEqual({ type: 'replayed', failure });
  });

  it('runs the whole check that has replaced that of the failure, unless the lab still has the old one', () => {
    const labWith = (...ids) => ({
      ...lab,
      manifest: { ...lab.manifest, id: 'lab5' },
      expected: ids.map((id) => ({ id, title: id, part: 'all', kind: 'property' })),
    });
    const old = { lab: 'lab5', check: 'rp-power-cut', failure: { replay: { values: [] } } };
    expect(plan({ type: 'replay', failure: old }, labWith('rp-durable')).runs).toEqual({
      type: 'saved',
      failure: { lab: 'lab5', check: 'rp-durable', failure: {}, isOutdated: true },
    });
    expect(plan({ type: 'replay', failure: old }, labWith('rp-durable', 'rp-power-cut')).runs.failure).toBe(
      old,
    );
    expect(() => plan({ type: 'check', only: 'rp-power-cut' }, labWith('rp-durable'))).toThrow(
      /matches no check/,
    );
  });

  it.each([
    [{ lab: 'lab5' }, /failure of lab5/],
    [{ check: 'gone' }, /not in this repository/],
  ])('refuses a failure with %j', (fields, message) => {
    expect(() => plan({ type: 'replay', failure: { ...failure, ...fields } })).toThrow(message);
  });
});

it.each([
  [{ type: 'check', isDeep: true }, { type: 'scored', phases: undefined, extraRounds: 0 }, 0],
  [{ type: 'replay', failure }, { type: 'shown' }, 1],
])('gives a debugger one process, and remembers nothing: %j', (of, runs, noteCount) => {
  const debugged = plan({ type: 'debugger', address: '127.0.0.1:0', of });
  expect(debugged).toMatchObject({
    runs,
    judges: { maxWorkers: 1, isSequential: true, job: { locked: false }, supervisor: { confirm: 'none' } },
    explaining: { followsFailure: false, isDrawn: false },
    memory: { failures: { type: 'none' }, history: 'none' },
  });
  expect(debugged.notes).toHaveLength(noteCount);
});

describe('official grading', () => {
  it('is locked, and takes none of the shortcuts for a waiting user', () => {
    const { judges, runs } = plan(official);
    expect(judges.job).toEqual({ seeds: [7, 99], isAlone: false });
    expect(runs.phases.isPublicFirst).toBe(true);
  });

  it('runs each check alone in a retry', () => {
    const { judges, runs } = plan({ ...official, patience: 4 });
    expect(judges).toMatchObject({ isSequential: true, patience: 4, supervisor: { isSeparate: true } });
    expect(runs.phases.mayGoLonger).toBe(false);
  });

  it('leaves the phases of a lab with processes to its caller', () => {
    const withProcesses = { ...lab, manifest: { ...lab.manifest, processes: ['*.ts'] } };
    expect(plan(official, withProcesses).runs.phases).toBeUndefined();
  });

  it('explains nothing in the longer search', () => {
    expect(plan({ ...official, searchFactor: 10 })).toMatchObject({
      runs: { type: 'harm', factor: 10 },
      explaining: { followsFailure: false },
    });
  });
});
