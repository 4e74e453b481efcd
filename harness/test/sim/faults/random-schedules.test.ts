import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type FaultKind, type ScheduleOptions, schedules } from '../../../src/sim/faults/random-schedules.ts';
import { type Fault, type Schedule, STABLE } from '../../../src/sim/faults/schedule.ts';
import { ALL_FAULTS } from '../random-traces.ts';

const OPTIONS: ScheduleOptions = { nodes: [2, 5], faults: ALL_FAULTS, stableWithin: 1000 };

function kindsOf({ faults, conditions, clockRates }: Schedule): Set<FaultKind> {
  const kinds = new Set<FaultKind>();
  const { delay, loss, duplication } = conditions;
  if (loss > 0) kinds.add('loss');
  if (duplication > 0) kinds.add('duplication');
  if (JSON.stringify(delay) !== JSON.stringify(STABLE.delay)) kinds.add('delay');
  if (clockRates.length > 0) kinds.add('drift');
  for (const fault of faults) {
    if (fault.type === 'crash') kinds.add(fault.for === null ? 'crash' : 'restart');
    else kinds.add(fault.type === 'cut' ? 'one-way' : fault.type);
  }
  return kinds;
}

/** The nodes that crash and never restart. */
const failedNodes = ({ faults }: Schedule) =>
  new Set(faults.flatMap((fault) => (fault.type === 'crash' && fault.for === null ? [fault.node] : [])));

function nodesOf(fault: Fault): readonly number[] {
  if (fault.type === 'partition') return fault.groups.flat();
  if (fault.type === 'ring') return [];
  return 'node' in fault ? [fault.node] : [fault.from, fault.to];
}

function forAll(options: Partial<ScheduleOptions>, check: (schedule: Schedule) => void): void {
  fc.assert(
    fc.property(schedules({ ...OPTIONS, ...options }), (schedule) => {
      check(schedule);
    }),
    { numRuns: 300 },
  );
}

describe('a random schedule', () => {
  it('has as many nodes as configured, and faults only of these nodes', () => {
    forAll({}, ({ nodes, faults, clockRates }) => {
      expect(nodes >= 2 && nodes <= 5).toBe(true);
      for (const node of faults.flatMap(nodesOf)) expect(node >= 0 && node < nodes).toBe(true);
      expect([0, nodes]).toContain(clockRates.length);
    });
  });

  it('sorts its faults by time, all before the stabilization time', () => {
    forAll({}, ({ stableAt, faults }) => {
      expect(stableAt >= 0 && stableAt <= 1000).toBe(true);
      expect(faults.every(({ at }) => at >= 0 && at < stableAt)).toBe(true);
      expect(faults).toEqual(faults.toSorted((a, b) => a.at - b.at));
    });
  });

  it('keeps one correct node, or a majority', () => {
    forAll({}, (schedule) => expect(failedNodes(schedule).size).toBeLessThan(schedule.nodes));
    forAll({ nodes: [1, 7], correct: 'majority' }, (schedule) => {
      expect((schedule.nodes - failedNodes(schedule).size) * 2).toBeGreaterThan(schedule.nodes);
    });
  });

  it('never restarts a node that stays down', () => {
    forAll({ faults: ['crash', 'restart'] }, (schedule) => {
      const failed = failedNodes(schedule);
      for (const fault of schedule.faults) {
        if (fault.type === 'crash' && fault.for !== null) expect(failed).not.toContain(fault.node);
      }
    });
  });

  it('partitions all nodes into two nonempty groups', () => {
    forAll({ faults: ['partition'] }, ({ nodes, faults }) => {
      for (const fault of faults) {
        if (fault.type !== 'partition') continue;
        expect(fault.groups.map(({ length }) => length > 0)).toEqual([true, true]);
        expect(fault.groups.flat().sort()).toEqual(Array.from({ length: nodes }, (_, i) => i));
      }
    });
  });

  it('never cuts or slows the link of a node to itself', () => {
    forAll({ faults: ['one-way', 'slow'] }, ({ faults }) => {
      for (const fault of faults) if ('from' in fault) expect(fault.from).not.toBe(fault.to);
    });
  });

  it('has only the configured kinds of faults', () => {
    const anyCase = fc
      .subarray([...ALL_FAULTS])
      .chain((kinds) => fc.tuple(fc.constant(kinds), schedules({ ...OPTIONS, faults: kinds })));
    fc.assert(
      fc.property(anyCase, ([kinds, schedule]) => {
        for (const kind of kindsOf(schedule)) expect(kinds).toContain(kind);
      }),
      { numRuns: 300 },
    );
  });

  it('keeps delays and clock rates within their limits', () => {
    forAll({ faults: ['delay', 'drift', 'slow'], longestDelay: 40 }, ({ conditions, clockRates, faults }) => {
      const { delay } = conditions;
      expect([delay.min, delay.max >= 1 && delay.max <= 40]).toEqual([1, true]);
      expect(clockRates.every((rate) => rate >= 900 && rate <= 1100)).toBe(true);
      for (const fault of faults) {
        if (fault.type === 'slow') expect(fault.ms >= 1 && fault.ms <= 120).toBe(true);
      }
    });
  });

  it('is plain JSON', () => {
    forAll({}, (schedule) => expect(JSON.parse(JSON.stringify(schedule))).toStrictEqual(schedule));
  });

  it('has each kind of fault in about half of all runs', () => {
    const kinds = fc.sample(schedules(OPTIONS), { seed: 1, numRuns: 1000 }).map(kindsOf);
    const counts = ALL_FAULTS.map((kind) => [kind, kinds.filter((set) => set.has(kind)).length]);
    // Some faults are omitted: those after the stabilization time, and partitions with an empty group.
    expect(Object.fromEntries(counts)).toEqual({
      loss: 503,
      duplication: 488,
      delay: 527,
      drift: 494,
      crash: 478,
      restart: 421,
      pause: 493,
      isolate: 481,
      bridge: 457,
      ring: 472,
      slow: 478,
      'one-way': 462,
      partition: 348,
    });
  });
});

describe('a failing schedule', () => {
  const shrink = (fails: (schedule: Schedule) => boolean, seed: number) => {
    const { counterexample } = fc.check(
      fc.property(schedules(OPTIONS), (schedule) => !fails(schedule)),
      { seed, numRuns: 10_000 },
    );
    let smallest = counterexample?.[0];
    // fast-check removes only the first elements of a list. The judge does the rest like this.
    for (let next = smallest; next !== undefined; next = withoutOneFault(next).find(fails)) smallest = next;
    return smallest;
  };
  const withoutOneFault = (schedule: Schedule) =>
    schedule.faults.map((_, i) => ({ ...schedule, faults: schedule.faults.toSpliced(i, 1) }));
  const crashesNode1 = ({ faults }: Schedule) =>
    faults.some((fault) => fault.type === 'crash' && fault.node === 1);

  it.each([
    [1, 1],
    [2, null],
    [3, 1],
    [4, 1],
    [5, 1],
  ])('shrinks to two nodes and one crash (seed %i)', (seed, downFor) => {
    expect(shrink(crashesNode1, seed)).toEqual({
      kind: 'schedule',
      nodes: 2,
      seed: expect.any(Number),
      conditions: STABLE,
      faults: [{ type: 'crash', at: 0, for: downFor, node: 1, afterEffects: null }],
      clockRates: [],
      stableAt: 1,
    });
  });

  it('shrinks to the lowest probability of loss and no other faults', () => {
    expect(shrink(({ conditions }) => conditions.loss > 0, 1)).toMatchObject({
      nodes: 2,
      conditions: { ...STABLE, loss: 20 },
      faults: [],
      clockRates: [],
      stableAt: 0,
    });
  });

  it('keeps its seed while it shrinks', () => {
    const seeds = new Set<number>();
    fc.check(
      fc.property(schedules(OPTIONS), (schedule) => {
        if (!crashesNode1(schedule)) return true;
        seeds.add(schedule.seed);
        return false;
      }),
      { seed: 1 },
    );
    expect(seeds.size).toBe(1);
  });
});
