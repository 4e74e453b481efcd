import { describe, expect, it } from 'vitest';
import type { Message, Value } from '../../../src/node/node.ts';
import { formatMessage, formatTrace } from '../../../src/sim/traces/format-trace.ts';
import {
  type Trace,
  type TraceEffect,
  type TraceEvent,
  type TraceStep,
  toJson,
} from '../../../src/sim/traces/trace.ts';

const createStep = (event: TraceEvent, more: Partial<TraceStep> = {}): TraceStep => ({
  step: 1,
  time: 7,
  node: 2,
  event,
  effects: [],
  clock: [0, 0, 1],
  ...more,
});
const createTrace = (...steps: TraceStep[]): Trace => ({
  schema: 'trace/1',
  nodes: [0, 1, 2],
  length: steps.length,
  steps,
});
/** The line of one step, without its number and time. */
const formatStep = (event: TraceEvent, more?: Partial<TraceStep>) =>
  formatTrace(createTrace(createStep(event, more)))[0]?.replace('1. 7 ms  ', '');

describe('formatTrace()', () => {
  it.each<[string, TraceEvent]>([
    ['node 2 starts', { type: 'start', again: false }],
    ['node 2 restarts', { type: 'start', again: true }],
    [
      'node 2 gets prepare(round: 4) from 0',
      { type: 'deliver', from: 0, message: { type: 'prepare', round: 4 } },
    ],
    [`node 2's timer "beat" fires`, { type: 'timer', name: 'beat' }],
    [
      'node 2 gets the request put(key: "x") of client 9',
      { type: 'request', client: 9, request: { type: 'put', key: 'x' } },
    ],
    ['node 2 crashes', { type: 'crash', lost: [] }],
    ['node 2 crashes and loses unsynced a, b, c and 4 more keys', { type: 'crash', lost: [...'abcdefg'] }],
    ['node 2 crashes and loses unsynced rnd, vval', { type: 'crash', lost: ['rnd', 'vval'] }],
    ['node 2 is paused', { type: 'pause' }],
    ['node 2 resumes', { type: 'resume' }],
    ['partition 0 | 1 2', { type: 'network', change: { type: 'partition', groups: [[0], [1, 2]] } }],
    [
      'ended: partition 0 | 1 2',
      { type: 'network', change: { type: 'partition', groups: [[0], [1, 2]] }, isOver: true },
    ],
    ['the network drops every ping', { type: 'network', change: { type: 'drop', messages: 'every ping' } }],
  ])('prints "%s"', (text, event) => {
    expect(formatStep(event)).toBe(text);
  });

  it('aligns step numbers and times', () => {
    const steps = [
      { step: 1, time: 0 },
      { step: 9, time: 40 },
      { step: 10, time: 1200 },
    ].map((more) => createStep({ type: 'pause' }, more));
    expect(formatTrace(createTrace(...steps))).toEqual([
      ' 1.    0 ms  node 2 is paused',
      ' 9.   40 ms  node 2 is paused',
      '10. 1200 ms  node 2 is paused',
    ]);
  });

  it('returns no lines for an empty trace', () => {
    expect(formatTrace(createTrace())).toEqual([]);
  });
});

describe('the effects of a step', () => {
  const formatEffects = (...effects: TraceEffect[]) =>
    formatStep({ type: 'timer', name: 't' }, { effects })?.replace(`node 2's timer "t" fires`, '');
  const send = (
    to: number,
    message: Message,
    fate: 'sent' | 'duplicated' | 'lost' | 'cut' | 'down' = 'sent',
  ) => ({ type: 'send', to, message: toJson(message), fate, count: 0 }) as const;

  it('are printed in order', () => {
    expect(
      formatEffects(
        { type: 'put', key: 'rnd', value: 3 },
        { type: 'sync' },
        { type: 'setTimer', name: 'beat', ms: 100 },
        { type: 'cancelTimer', name: 'old' },
        { type: 'emit', indication: { type: 'trust', leader: 2 } },
        { type: 'log', text: 'two words' },
      ),
    ).toBe(
      ' → put rnd = 3; sync; timer "beat" in 100 ms; cancel timer "old"; trust(leader: 2); prints "two words"',
    );
    expect(formatEffects()).toBe('');
  });

  it('group equal messages at the first one, each with its fate', () => {
    expect(
      formatEffects(
        send(0, { type: 'accept', round: 1 }),
        send(0, { type: 'accept', round: 2 }),
        { type: 'sync' },
        send(1, { type: 'accept', round: 1 }, 'lost'),
        send(2, { type: 'accept', round: 1 }, 'duplicated'),
        send(0, { type: 'accept', round: 1 }, 'cut'),
        send(1, { type: 'accept', round: 1 }, 'down'),
      ),
    ).toBe(
      ' → accept(round: 1) to 0, 1 (lost), 2 (twice), 0 (cut off), 1 (down); accept(round: 2) to 0; sync',
    );
  });

  it('do not group messages with equal indications', () => {
    const emit = { type: 'emit', indication: { type: 'on' } } as const;
    expect(formatEffects(emit, send(1, { type: 'on' }), emit)).toBe(' → on; on to 1; on');
  });

  it('end with the number of effects that a crash prevented', () => {
    const event = { type: 'timer', name: 't' } as const;
    expect(formatStep(event, { effects: [{ type: 'sync' }], undone: 3 })).toMatch(
      /→ sync; crash before 3 more$/,
    );
    expect(formatStep(event, { undone: 1 })).toMatch(/→ crash before 1 more$/);
  });

  it('escape line breaks in output', () => {
    expect(formatEffects({ type: 'log', text: 'a\nb\n' })).toBe(' → prints "a ↵ b"');
  });
});

describe('formatMessage()', () => {
  it.each<[string, string, { readonly [field: string]: Value }]>([
    ['a message without fields', 'ping', { type: 'ping' }],
    [
      'simple fields',
      'ping(to: null, ok: true, text: "a \\"b\\"")',
      { type: 'ping', to: null, ok: true, text: 'a "b"' },
    ],
    ['empty values', 'empty(a: [], b: {}, c: "")', { type: 'empty', a: [], b: {}, c: '' }],
    [
      'values that JSON lacks',
      'odd(a: undefined, b: 7n, c: NaN, d: -0, e: -Infinity, f: [1n, [undefined]], g: {h: NaN})',
      {
        type: 'odd',
        a: undefined,
        b: 7n,
        c: Number.NaN,
        d: -0,
        e: -Infinity,
        f: [1n, [undefined]],
        g: { h: Number.NaN },
      },
    ],
    ['fields named `$`', 'cost($: 3, more: {$: 1, a: 2})', { type: 'cost', $: 3, more: { $: 1, a: 2 } }],
    [
      'fields named `__proto__`',
      'odd(__proto__: {a: 1})',
      JSON.parse('{"type": "odd", "__proto__": {"a": 1}}'),
    ],
  ])('prints %s', (_, text, message) => {
    expect(formatMessage(toJson(message))).toBe(text);
  });
});
