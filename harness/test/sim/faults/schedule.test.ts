import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { schedules } from '../../../src/sim/faults/random-schedules.ts';
import { type Fault, plan, type Schedule, STABLE, stabilize } from '../../../src/sim/faults/schedule.ts';
import { cutLinks } from '../../../src/sim/network/cut-links.ts';
import { ALL_FAULTS } from '../random-traces.ts';
import { simulate, startAll, traceOf } from '../scripted-node.ts';

describe('cutLinks()', () => {
  it.each<[string, Parameters<typeof cutLinks>[0], number]>([
    ['01 02 10 20', { type: 'partition', groups: [[0], [1, 2]] }, 3],
    // A node without a group belongs to the last one.
    ['01 02 10 20', { type: 'partition', groups: [[0], [1]] }, 3],
    ['01 02 10 12 20 21', { type: 'partition', groups: [[0], [1], [2]] }, 3],
    ['20', { type: 'cut', from: 2, to: 0 }, 3],
    ['01 21', { type: 'isolate', node: 1, direction: 'in' }, 3],
    ['10 12', { type: 'isolate', node: 1, direction: 'out' }, 3],
    ['01 10 12 21', { type: 'isolate', node: 1, direction: 'both' }, 3],
    ['', { type: 'bridge', node: 0 }, 2],
    ['12 21', { type: 'bridge', node: 0 }, 3],
    ['02 20', { type: 'bridge', node: 1 }, 3],
    ['13 23 31 32', { type: 'bridge', node: 0 }, 4],
    ['13 14 23 24 31 32 41 42', { type: 'bridge', node: 0 }, 5],
    ['01 02 10 14 20 24 41 42', { type: 'bridge', node: 3 }, 5],
    ['', { type: 'ring' }, 3],
    ['02 13 20 31', { type: 'ring' }, 4],
    ['02 03 13 14 20 24 30 31 41 42', { type: 'ring' }, 5],
  ])('returns "%s" for %j with %i nodes', (links, fault, count) => {
    expect(
      cutLinks(fault, count)
        .map(([from, to]) => `${from}${to}`)
        .join(' '),
    ).toBe(links);
  });
});

describe('a schedule', () => {
  const createSchedule = (faults: readonly Fault[], more: Partial<Schedule> = {}): Schedule => ({
    kind: 'schedule',
    nodes: 3,
    seed: 1,
    conditions: { ...STABLE, loss: 500, duplication: 300 },
    faults,
    clockRates: [],
    stableAt: 1000,
    ...more,
  });
  /** Nodes reply to requests. */
  const start = (schedule: Schedule) => {
    const { nodes, seed, conditions } = schedule;
    const run = simulate(nodes, (env) => ({ onRequest: () => env.emit({ type: 'reply' }) }), {
      seed,
      conditions,
      ...(schedule.ids && { nodes: schedule.ids }),
    });
    plan(schedule, run);
    return startAll(run);
  };
  const upNodes = (run: ReturnType<typeof start>) => run.ids.filter((id) => run.isUp(id));

  it('finds nodes by their positions, and records their ids', () => {
    const schedule = createSchedule(
      [
        { type: 'partition', at: 10, for: 5000, groups: [[0], [1, 2]] },
        { type: 'cut', at: 20, for: 5000, from: 1, to: 2 },
        { type: 'crash', at: 30, for: 5000, node: 2, afterEffects: null },
      ],
      { ids: [2, 7, 30] },
    );
    const run = start(schedule);
    run.runUntil(1000);
    expect(traceOf(run).steps.slice(3)).toMatchObject([
      { event: { change: { groups: [[2], [7, 30]] } } },
      { event: { change: { from: 7, to: 30 } } },
      { node: 30, event: { type: 'crash' } },
    ]);
    stabilize(schedule, run);
    expect(upNodes(run)).toEqual([2, 7, 30]);
  });

  it('begins and ends each fault on time, and records both in the trace', () => {
    const run = start(
      createSchedule([
        { type: 'crash', at: 100, for: 50, node: 0, afterEffects: null },
        { type: 'pause', at: 110, for: 50, node: 1 },
        { type: 'partition', at: 120, for: 100, groups: [[0], [1, 2]] },
        { type: 'slow', at: 130, for: 100, from: 0, to: 2, ms: 70 },
        { type: 'isolate', at: 140, for: 10, node: 2, direction: 'in' },
        { type: 'bridge', at: 170, for: 1, node: 1 },
        { type: 'ring', at: 180, for: 1 },
        { type: 'cut', at: 190, for: 1, from: 1, to: 0 },
      ]),
    );
    run.runUntil(999);
    const faults = traceOf(run)
      .steps.slice(3)
      .map(({ time, node, event }) =>
        event.type === 'network'
          ? [time, event.isOver ? 'end' : 'begin', event.change]
          : [time, node, event.type],
      );
    expect(faults).toEqual([
      [100, 0, 'crash'],
      [110, 1, 'pause'],
      [120, 'begin', { type: 'partition', groups: [[0], [1, 2]] }],
      [130, 'begin', { type: 'slow', from: 0, to: 2, ms: 70 }],
      [140, 'begin', { type: 'isolate', node: 2, direction: 'in' }],
      [150, 0, 'start'],
      [150, 'end', { type: 'isolate', node: 2, direction: 'in' }],
      [160, 1, 'resume'],
      [170, 'begin', { type: 'bridge', node: 1 }],
      [171, 'end', { type: 'bridge', node: 1 }],
      [180, 'begin', { type: 'ring' }],
      [181, 'end', { type: 'ring' }],
      [190, 'begin', { type: 'cut', from: 1, to: 0 }],
      [191, 'end', { type: 'cut', from: 1, to: 0 }],
      [220, 'end', { type: 'partition', groups: [[0], [1, 2]] }],
      [230, 'end', { type: 'slow', from: 0, to: 2, ms: 70 }],
    ]);
    expect(run.network.route(0, 1)).not.toBe('cut');
  });

  it('cuts a link until the last of its faults ends', () => {
    const faults: Fault[] = [
      { type: 'cut', at: 10, for: 30, from: 0, to: 1 },
      { type: 'partition', at: 20, for: 50, groups: [[0], [1, 2]] },
    ];
    const run = start(createSchedule(faults, { conditions: STABLE }));
    const fateAt = (time: number) => {
      run.runUntil(time);
      return run.network.route(0, 1);
    };
    expect([9, 10, 20, 40, 69, 70].map(fateAt)).toEqual(['sent', 'cut', 'cut', 'cut', 'cut', 'sent']);
  });

  it('crashes a node in its next handler, but only until its restart', () => {
    const run = start(
      createSchedule([
        { type: 'crash', at: 10, for: 100, node: 0, afterEffects: 0 },
        { type: 'crash', at: 10, for: 100, node: 1, afterEffects: 0 },
      ]),
    );
    run.runUntil(50);
    run.request(9, 0, { type: 'r' });
    expect(upNodes(run)).toEqual([1, 2]);
    run.runUntil(200);
    run.request(9, 1, { type: 'r' });
    expect(upNodes(run)).toEqual([0, 1, 2]);
  });

  it('ends all faults at the stabilization time', () => {
    const schedule = createSchedule([
      { type: 'crash', at: 10, for: 5000, node: 0, afterEffects: null },
      { type: 'crash', at: 10, for: null, node: 1, afterEffects: null },
      { type: 'pause', at: 10, for: 5000, node: 2 },
      { type: 'ring', at: 10, for: 5000 },
      { type: 'slow', at: 20, for: 5000, from: 0, to: 2, ms: 300 },
      { type: 'isolate', at: 30, for: 5000, node: 2, direction: 'both' },
      { type: 'crash', at: 999, for: null, node: 1, afterEffects: null },
    ]);
    const run = start(schedule);
    run.runUntil(1000);
    expect(upNodes(run)).toEqual([2]);
    stabilize(schedule, run);
    expect(upNodes(run)).toEqual([0, 2]);
    expect(run.network.conditions).toEqual(STABLE);
  });

  it('leaves a stable network after any random schedule', () => {
    const anySchedule = schedules({ nodes: [2, 5], faults: ALL_FAULTS, stableWithin: 1000 });
    fc.assert(
      fc.property(anySchedule, (schedule) => {
        const run = start(schedule);
        run.runUntil(schedule.stableAt);
        stabilize(schedule, run);
        for (const from of run.ids) {
          for (const to of run.ids) {
            expect(run.network.route(from, to)).toBe('sent');
            expect(run.network.delay).toBeLessThanOrEqual(10);
          }
          const finalCrashes = schedule.faults.filter(
            (fault) => fault.type === 'crash' && fault.node === from && fault.for === null,
          );
          // A crash in the next handler doesn't happen if no handler runs.
          if (finalCrashes.some((fault) => fault.type === 'crash' && fault.afterEffects === null)) {
            expect(run.isUp(from)).toBe(false);
          }
          if (finalCrashes.length === 0) expect(run.isUp(from)).toBe(true);
          run.request(9, from, { type: 'r' });
          expect(run.indications(from)).toHaveLength(run.isUp(from) ? 1 : 0);
        }
        const { steps } = run;
        run.runUntil(schedule.stableAt + 10_000);
        expect(run.steps).toBe(steps);
      }),
      { numRuns: 200 },
    );
  });
});
