import fc from 'fast-check';
import { expect, it } from 'vitest';
import { renumber } from '../../../src/sim/traces/causal-past.ts';
import { logsAt, withRecentSlots } from '../../../src/sim/traces/shown-logs.ts';
import { Trace } from '../../../src/sim/traces/trace.ts';
import { TraceRecorder } from '../../../src/sim/traces/trace-recorder.ts';

/** Step i happens at time i. An empty text deletes the slot. */
function traceOf(writes: readonly { node: number; slot: number; text: string }[]) {
  const recorder = new TraceRecorder([0, 1], {
    updateLog({ time }, log) {
      const { slot, text } = writes[time];
      if (text === '') log.delete(slot);
      else log.set(slot, { text, note: '', state: 'open' });
    },
  });
  for (const [i, { node }] of writes.entries()) recorder.addStep(i, node, { type: 'timer', name: 't' });
  return Trace.parse(recorder.trace());
}

it('has the true logs at each step, whichever steps are left out', () => {
  const write = fc.record({
    node: fc.nat(1),
    slot: fc.nat(3),
    text: fc.constantFrom('', 'a', 'b'),
    isShown: fc.boolean(),
  });
  fc.assert(
    fc.property(fc.array(write), (writes) => {
      const whole = traceOf(writes);
      const shown = withRecentSlots(
        renumber({ ...whole, steps: whole.steps.filter((_, i) => writes[i].isShown) }),
      );
      for (const step of shown.steps)
        for (const { node, entries } of logsAt(shown, step))
          for (const slot of [0, 1, 2, 3]) {
            const last = writes
              .slice(0, step.time + 1)
              .findLast((one) => one.node === node && one.slot === slot);
            expect(entries.get(slot)?.text ?? '').toBe(last?.text ?? '');
          }
    }),
    { seed: 1 },
  );
});

it('reports the slots of a long log that changed last', () => {
  const trace = withRecentSlots(
    traceOf(Array.from({ length: 150 }, (_, slot) => ({ node: 0, slot, text: 'a' }))),
  );
  const [{ entries, changed }] = logsAt(trace, trace.steps[149]);
  expect([entries.size, Math.min(...entries.keys()), ...changed]).toEqual([100, 50, 149]);
});

it('ignores invalid slots', () => {
  expect(traceOf([-1, 1.5, Number.NaN].map((slot) => ({ node: 0, slot, text: 'a' }))).logChanges).toEqual([]);
});
