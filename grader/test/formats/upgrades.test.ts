import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { upgradePacket, upgradeSavedFailure } from '../../src/files/formats/check-values.ts';
import { isOldOralImport, upgradeRelease } from '../../src/files/formats/gradebook.ts';
import { upgradeReplay } from '../../src/files/formats/replay.ts';
import { upgradeFailure, upgradeResult } from '../../src/files/formats/result.ts';
import { upgradeTrace } from '../../src/files/formats/trace.ts';
import { writeJson } from '../../src/files/json.ts';
import { SavedFailures } from '../../src/judging/result/saved-failures.ts';
import { scratchFolder } from '../scratch-folder.ts';

const traceOf = (events: object[]) => ({
  steps: events.map((event) => ({ event: { type: 'network', ...event } })),
});
const savedOf = (lab: string, check: string, values: unknown[] = []) => ({
  schema: 'lab-failure/1',
  lab,
  check,
  fresh: false,
  failure: { kind: 'property', message: 'x', story: [], replay: { values, lost: [], untilWrong: false } },
});

describe('an upgrade from version 1', () => {
  it.each([
    ['partition 0 1 | 12', { type: 'partition', groups: [[0, 1], [12]] }],
    ['the link from 1 to 0 is cut', { type: 'cut', from: 1, to: 0 }],
    ['node 2 is cut off', { type: 'isolate', node: 2, direction: 'both' }],
    ['nothing reaches node 2', { type: 'isolate', node: 2, direction: 'in' }],
    ['nothing of node 2 reaches others', { type: 'isolate', node: 2, direction: 'out' }],
    ['two halves, and only node 3 reaches both', { type: 'bridge', node: 3 }],
    ['each node reaches its two neighbours only', { type: 'ring' }],
    ['from now on every prepare to 1 is lost', { type: 'drop', messages: 'every prepare to 1' }],
    ['nothing is lost any more', { type: 'deliverAll' }],
    ['a message from 0 to 1 is there twice', { type: 'duplicate', from: 0, to: 1 }],
    ['all links are whole again', { type: 'heal' }],
    ['the network is calm from now on', { type: 'stable' }],
    ['a cable is cut', { type: 'other', text: 'a cable is cut' }],
  ])('converts "%s"', (what, change) => {
    expect(upgradeTrace(traceOf([{ what }, { what: `over: ${what}` }]))).toEqual(
      traceOf([{ change }, { change, isOver: true }]),
    );
  });

  it('ends a slow link with the delay of its start, and invents none', () => {
    const [start, end] = [
      'messages from 0 to 1 take 70 ms longer',
      'messages from 0 to 1 are as fast as before',
    ];
    const change = { type: 'slow', from: 0, to: 1, ms: 70 };
    expect(upgradeTrace(traceOf([end, start, end].map((what) => ({ what }))))).toEqual(
      traceOf([{ change: { type: 'other', text: end } }, { change }, { change, isOver: true }]),
    );
  });

  it('converts schedules, choices and histories', () => {
    const values = [{ kind: 'schedule', calmAt: 5, faults: [{ way: 'in' }, { by: 7 }] }, { by: 1 }];
    expect(upgradeReplay({ values, untilWrong: true, path: [{ type: 'heal' }, { type: 'crash' }] })).toEqual({
      values: [{ kind: 'schedule', stableAt: 5, faults: [{ direction: 'in' }, { ms: 7 }] }, { by: 1 }],
      stopAtViolation: true,
      path: [{ type: 'crash' }],
    });
    expect(upgradeFailure({ story: ['a'], history: { left: 3 } })).toEqual({
      counterexample: ['a'],
      history: { omittedCount: 3 },
    });
  });

  it("leaves the students' messages unchanged", () => {
    const message = { story: 1, inside: 2, wrong: 3, type: 'network', what: 'partition 0 | 1' };
    const trace = { steps: [{ event: { type: 'deliver', message } }] };
    expect(upgradeFailure({ story: [], run: { trace } })).toEqual({ counterexample: [], run: { trace } });
  });

  it('keeps apart what students may and may not see', () => {
    const flags = ['stopped in a hidden check', 'not taken: a.ts'];
    expect(
      upgradeResult({ flags, submission: {}, checks: [{ verdict: 'inconclusive', reason: flags[0] }] }),
    ).toMatchObject({ submission: { flags: [flags[1]] }, checks: [{ cause: 'not-run' }] });
  });

  it.each([
    [
      'lab1',
      'vector-exact',
      [{ steps: [{ what: 'send', which: 2 }] }],
      [{ steps: [{ type: 'send', message: 2 }] }],
    ],
    ['lab2', 'udp-right-peer', [{ toServer: ['lose'] }, [true, false]], [{ toServer: ['drop'] }, [1, 0]]],
    ['lab4', 'pn-termination', ['faults'], [{ crashAt: 0 }, 'faults']],
  ])('converts the values of %s %s once', (lab, check, before, values) => {
    const upgraded = upgradeSavedFailure(savedOf(lab, check, before));
    expect(upgraded).toMatchObject({ failure: { replay: { values } } });
    expect(upgradeSavedFailure(upgraded)).toEqual(upgraded);
  });

  it.each([
    ['exempt', { exempt: true }],
    ['no points', {}],
    ['1 points, 1 day charged', { points: '1', days: 1 }],
    ['63.5 points, 12 days charged, oral exam not passed', { points: '63.5', days: 12, oralNotPassed: true }],
    ['many points', 'many points'],
  ])('reads the released score "%s"', (before, ada) => {
    expect(upgradeRelease({ scores: { ada: before } })).toEqual({ scores: { ada } });
  });

  it('recognizes imported oral marks only by the tag at the end', () => {
    expect(isOldOralImport('good [oral lab4/north/ada]')).toBe(true);
    expect(isOldOralImport('[oral lab4/north/ada] was wrong')).toBe(false);
  });

  it('leaves damaged data to validation, and changes nothing the second time', () => {
    const key = fc.constantFrom(
      'checks',
      'failure',
      'story',
      'run',
      'trace',
      'steps',
      'replay',
      'values',
      'scores',
      'result',
    );
    fc.assert(
      fc.property(fc.anything({ key, maxDepth: 6 }), (json) => {
        for (const upgrade of [upgradeResult, upgradeFailure, upgradeTrace, upgradeRelease, upgradePacket])
          expect(upgrade(upgrade(json))).toEqual(upgrade(json));
      }),
      { seed: 1 },
    );
  });
});

it("skips each saved failure that can't be used with a notice", () => {
  const home = scratchFolder();
  const cwd = vi.spyOn(process, 'cwd').mockReturnValue(home);
  const saved = new SavedFailures('lab4', home);
  cwd.mockRestore();
  const path = (check: string) => join(home, '.lab', `lab4-${check}.json`);
  for (const check of ['usable', 'removed', 'pn-duel']) writeJson(path(check), savedOf('lab4', check));
  writeJson(path('damaged'), []);
  writeJson(path('newer'), { schema: 'lab-failure/99' });
  mkdirSync(path('folder'));

  const read = saved.read(['usable', 'pn-duel']);
  expect(read.saved).toMatchObject([{ check: 'usable' }]);
  expect(read.notes).toEqual(
    [/damaged/, /folder/, /newer.*update the tool$/, /pn-duel/, /removed/].map((one) =>
      expect.stringMatching(one),
    ),
  );
  saved.forget('newer');
  expect(readdirSync(join(home, '.lab'))).toContain('lab4-newer.json');
});
