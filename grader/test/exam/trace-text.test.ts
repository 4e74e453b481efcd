import fc from 'fast-check';
import type { Trace, TraceStep } from 'harness/trace';
import { expect, it } from 'vitest';
import { pendingEvents, stateChanges } from '../../src/term/exam/trace-text.ts';

type Effect = TraceStep['effects'][number];
const send = (to: number, type: string, fate: 'sent' | 'lost' | 'duplicated' = 'sent'): Effect => ({
  type: 'send',
  to,
  message: { type },
  fate,
  count: 0,
});
const setTimer = (name: string, ms: number): Effect => ({ type: 'setTimer', name, ms });
const deliver = (from: number, type: string, send: number): TraceStep['event'] => ({
  type: 'deliver',
  from,
  message: { type },
  send,
});
const step = (step: number, node: number, event: TraceStep['event'], ...effects: Effect[]): TraceStep => ({
  step,
  time: 10 * step,
  node,
  event,
  effects,
  clock: [0, 0, 0],
});
const start = { type: 'start', again: false } as const;
const trace = (...steps: TraceStep[]): Trace => ({
  schema: 'trace/1',
  nodes: [0, 1, 2],
  length: steps.length,
  steps,
});

const run = trace(
  step(1, 0, start, send(1, 'a'), send(2, 'a'), setTimer('retry', 100)),
  step(2, 1, start, send(0, 'b', 'lost'), send(0, 'c', 'duplicated'), setTimer('look', 5)),
  step(3, 1, deliver(0, 'a', 1), setTimer('look', 50)),
  step(4, 0, deliver(1, 'c', 2), { type: 'cancelTimer', name: 'retry' }, send(0, 'self')),
  step(5, 1, { type: 'crash', lost: [] }),
  step(6, 0, deliver(1, 'c', 2)),
  step(7, 0, deliver(0, 'self', 4)),
  step(8, 2, { type: 'lose', from: 0, message: { type: 'a' } }),
);

it('lists messages in flight and pending timers after a step', () => {
  expect(pendingEvents(run, 1)).toEqual([
    'a, 0 → 1, 30 ms',
    'a, 0 → 2, never in this run',
    'timer "retry" of node 0, 110 ms',
  ]);
  expect(pendingEvents(run, 3)).toEqual([
    expect.stringMatching(/^a, 0 → 2/),
    'c, 1 → 0, 40 ms',
    'c, 1 → 0, 60 ms',
    'timer "retry" of node 0, 110 ms',
    'timer "look" of node 1, 80 ms',
  ]);
  // Node 1 crashed, and node 0 canceled its timer.
  expect(pendingEvents(run, 5)).toEqual([
    expect.stringMatching(/^a, 0 → 2/),
    'c, 1 → 0, 60 ms',
    'self, 0 → 0, 70 ms',
  ]);
  expect(pendingEvents(run, 8)).toEqual([]);
});

it('messages in flight do not depend on later steps', () => {
  const effects = fc.array(fc.constantFrom(send(1, 'secret'), { type: 'sync' } as const, send(0, 'a')));
  fc.assert(
    fc.property(fc.nat(8), effects, fc.dictionary(fc.string(), fc.string()), (last, effects, state) => {
      const steps = run.steps.map((one) =>
        one.step <= last ? one : { ...one, effects, details: { state } },
      );
      expect(pendingEvents({ ...run, steps }, last)).toEqual(pendingEvents(run, last));
    }),
  );
});

it('compares the state of a node with its last known state', () => {
  const withState = (one: TraceStep, state: Record<string, string>) => ({ ...one, details: { state } });
  const first = withState(step(1, 0, start), { rnd: '1', vval: '"a"', gone: '1' });
  const unknown = step(3, 0, start);
  const last = withState(step(4, 0, start), { rnd: '2', vval: '"a"', 'log[0]': '5' });
  const run = trace(first, withState(step(2, 1, start), { rnd: '7' }), unknown, last);
  expect(stateChanges(run, last)).toEqual(['rnd: 1 → 2', 'gone: 1 → undefined', 'log[0]: undefined → 5']);
  expect(stateChanges(run, unknown)).toEqual([]);
  expect(stateChanges(run, first)).toEqual([]);
});
