import fc, { type Arbitrary } from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Value } from '../../../src/node/node.ts';
import { fromJson, Trace, type TraceStep, toJson } from '../../../src/sim/traces/trace.ts';
import { FEW_RUNS, randomTraces } from '../random-traces.ts';
import { simulate, startAndRun, traceOf } from '../scripted-node.ts';

const anyField = fc.oneof(fc.string(), fc.constantFrom('$', '__proto__', 'text', 'entries', 'type', '0'));
const { value: anyValue } = fc.letrec<{ value: Value }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 4, depthSize: 'small' },
    fc.constantFrom(null, undefined, true, false, Number.NaN, -0, 0, Number.POSITIVE_INFINITY, -Infinity),
    fc.double(),
    fc.bigInt(),
    fc.string(),
    fc.constantFrom('NaN', '-0', '$', 'undefined'),
    fc.array(tie('value'), { maxLength: 4 }),
    fc
      .array(fc.tuple(anyField, tie('value')), { maxLength: 4 })
      // `fromEntries` also creates fields named `__proto__`.
      .map((entries) => Object.fromEntries(entries) as Value),
  ) as Arbitrary<Value>,
}));

const writeAndRead = (value: Value): Value => fromJson(JSON.parse(JSON.stringify(toJson(value))));
const toPlainJson = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

describe('toJson() and fromJson()', () => {
  it('preserve every value', () => {
    fc.assert(
      fc.property(anyValue, (value) => {
        expect(writeAndRead(value)).toStrictEqual(value);
      }),
      { numRuns: 500 },
    );
  });

  it('preserve the order of fields', () => {
    const value = { b: 1, $: 2, a: 3, 7: 4 };
    expect(Object.keys(writeAndRead(value) as object)).toEqual(['7', 'b', '$', 'a']);
  });

  it('encode values that JSON lacks as documented', () => {
    expect(toJson([undefined, 7n, Number.NaN, -0, -Infinity, 0, { $: 'bigint' }])).toEqual([
      { $: 'undefined' },
      { $: 'bigint', text: '7' },
      { $: 'number', text: 'NaN' },
      { $: 'number', text: '-0' },
      { $: 'number', text: '-Infinity' },
      0,
      { $: 'object', entries: [['$', 'bigint']] },
    ]);
  });

  it('do not set a prototype', () => {
    const value = writeAndRead(JSON.parse('{"__proto__": {"polluted": true}, "a": 1}'));
    expect(Object.getPrototypeOf(value)).toBe(Object.prototype);
    expect(Object.keys(value as object)).toEqual(['__proto__', 'a']);
    expect(Reflect.get(value as object, 'polluted')).toBeUndefined();
  });
});

describe('a trace', () => {
  it('survives a round trip through JSON', () => {
    fc.assert(
      fc.property(randomTraces, (trace) => {
        expect(Trace.parse(toPlainJson(trace))).toEqual(trace);
      }),
      FEW_RUNS,
    );
  });

  it('can contain values that JSON lacks', () => {
    const message = JSON.parse('{"type": "odd", "$": [1], "__proto__": {"a": null}}');
    const run = simulate(2, (env, print) => ({
      onStart() {
        print('a line');
        env.storage.put('__proto__', -0);
        env.emit({ type: 'odd', values: [undefined, 1n, Number.NaN] });
        env.send(1 - env.id, message);
      },
    }));
    const trace = traceOf(startAndRun(run, 100));
    expect(Trace.parse(toPlainJson(trace))).toStrictEqual(toPlainJson(trace));
    expect(trace.steps[2]?.event).toMatchObject({ type: 'deliver', from: 0, send: 1 });
  });

  const createTrace = (): { steps: { event: object; effects: object[] }[] } => {
    const run = simulate(1, (env) => ({ onStart: () => env.setTimer('t', 1) }));
    return toPlainJson(traceOf(startAndRun(run, 5))) as never;
  };

  it.each<[string, (trace: ReturnType<typeof createTrace>) => object | undefined]>([
    ['the trace', (trace) => trace],
    ['a step', (trace) => trace.steps[0]],
    ['an event', (trace) => trace.steps[0]?.event],
    ['an effect', (trace) => trace.steps[0]?.effects[0]],
  ])('is invalid with an unknown field in %s', (_name, part) => {
    expect(Trace.safeParse(createTrace()).success).toBe(true);
    const trace = createTrace();
    Object.assign(part(trace) ?? {}, { unknown: 1 });
    expect(Trace.safeParse(trace).error?.issues[0]).toMatchObject({
      code: 'unrecognized_keys',
      keys: ['unknown'],
    });
  });

  it.each([
    ['another schema version', { schema: 'trace/2' }],
    ['step number 0', { steps: [{ ...createTrace().steps[0], step: 0 }] }],
    ['a negative time', { steps: [{ ...createTrace().steps[0], time: -1 }] }],
    ['an unknown event type', { steps: [{ ...createTrace().steps[0], event: { type: 'nap' } }] }],
  ])('is invalid with %s', (_name, change) => {
    expect(Trace.safeParse({ ...createTrace(), ...change }).success).toBe(false);
  });

  it('has steps numbered from 1, and times that never decrease', () => {
    fc.assert(
      fc.property(randomTraces, ({ steps, length }) => {
        expect(steps.map(({ step }) => step)).toEqual(Array.from({ length }, (_, i) => i + 1));
        for (const [i, { time }] of steps.entries())
          expect(time).toBeGreaterThanOrEqual(steps[i - 1]?.time ?? 0);
      }),
      FEW_RUNS,
    );
  });
});

/** Compares vector clocks. */
const isBefore = (a: TraceStep, b: TraceStep) =>
  a.clock.every((count, i) => count <= (b.clock[i] ?? 0)) &&
  a.clock.some((count, i) => count < (b.clock[i] ?? 0));

describe('vector clocks', () => {
  it('count the steps of all nodes that could have influenced a step', () => {
    const run = simulate(3, (env) => ({
      onStart: () => env.id === 0 && env.send(1, { type: 'go' }),
      onMessage: () => env.id === 1 && env.send(2, { type: 'on' }),
    }));
    expect(traceOf(startAndRun(run, 100)).steps.map(({ node, clock }) => [node, ...clock])).toEqual([
      [0, 1, 0, 0],
      [1, 0, 1, 0],
      [2, 0, 0, 1],
      [1, 1, 2, 0],
      [2, 1, 2, 2],
    ]);
  });

  it('are equivalent to happened-before', () => {
    fc.assert(
      fc.property(randomTraces, ({ steps }) => {
        const nodeSteps = steps.filter(({ node }) => node !== undefined).slice(0, 60);
        // The definition of Lamport 1978.
        const past = new Map<number, Set<number>>();
        const last = new Map<number, number>();
        for (const { step, node, event } of nodeSteps) {
          const before = new Set<number>();
          const causes = [last.get(node ?? -1), event.type === 'deliver' ? event.send : undefined];
          for (const cause of causes) {
            if (cause === undefined) continue;
            before.add(cause);
            for (const earlier of past.get(cause) ?? []) before.add(earlier);
          }
          past.set(step, before);
          last.set(node ?? -1, step);
        }
        for (const a of nodeSteps) {
          const later = nodeSteps.filter((b) => isBefore(a, b)).map(({ step }) => step);
          expect(later).toEqual(nodeSteps.flatMap(({ step }) => (past.get(step)?.has(a.step) ? [step] : [])));
        }
      }),
      FEW_RUNS,
    );
  });

  it('are zero for changes of the network', () => {
    const run = simulate(2, () => ({}));
    run.recordNetworkChange({ type: 'ring' });
    expect(traceOf(run).steps).toEqual([
      { step: 1, time: 0, event: { type: 'network', change: { type: 'ring' } }, effects: [], clock: [0, 0] },
    ]);
  });
});
