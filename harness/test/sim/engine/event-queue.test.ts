import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { EventQueue, type Timed } from '../../../src/sim/engine/event-queue.ts';

const byTimeThenSequence = (a: Timed, b: Timed) => a.time - b.time || a.sequence - b.sequence;

function popAll<E extends Timed>(queue: EventQueue<E>): E[] {
  const events: E[] = [];
  for (let next = queue.pop(); next !== undefined; next = queue.pop()) events.push(next);
  return events;
}

describe('an event queue', () => {
  it('sorts by time, then by sequence', () => {
    const anyEvent = fc.record({ time: fc.nat(9), sequence: fc.nat(999) });
    fc.assert(
      fc.property(fc.array(anyEvent, { maxLength: 200 }), (events) => {
        const queue = new EventQueue<Timed>();
        for (const event of events) queue.push(event);
        expect(popAll(queue)).toEqual(events.toSorted(byTimeThenSequence));
      }),
    );
  });

  it('behaves like a sorted array, whatever the order of calls', () => {
    const anyCall = fc.oneof(
      { weight: 3, arbitrary: fc.record({ type: fc.constant('push' as const), time: fc.nat(9) }) },
      { weight: 2, arbitrary: fc.record({ type: fc.constant('pop' as const) }) },
    );
    fc.assert(
      fc.property(fc.array(anyCall, { maxLength: 300 }), (calls) => {
        const queue = new EventQueue<Timed>();
        const model: Timed[] = [];
        for (const [sequence, call] of calls.entries()) {
          if (call.type === 'pop') expect(queue.pop()).toBe(model.shift());
          else {
            const event = { time: call.time, sequence };
            queue.push(event);
            model.push(event);
            model.sort(byTimeThenSequence);
          }
          expect(queue.size).toBe(model.length);
          expect(queue.peek()).toBe(model[0]);
        }
        expect(popAll(queue)).toEqual(model);
      }),
    );
  });
});
