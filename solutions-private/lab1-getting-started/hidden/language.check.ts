import { checksOf, expect, expectFields, fc, property } from 'harness/author';
import type { Lab1 } from '../../../labs/lab1-getting-started/checks/interface.ts';
import { thrownBy } from '../../../labs/lab1-getting-started/checks/support/promise-states.ts';
import { createSink } from '../../../labs/lab1-getting-started/checks/support/sinks.ts';

const check = checksOf<Lab1>('language');

check(
  'fib-refused',
  {
    title: 'fibonacci rejects invalid indexes',
    points: 1,
    requires: ['1.2'],
    hint: 'Try -1, 1.5, NaN and Infinity.',
  },
  (student) => {
    for (const n of [-1, -100, 1.5, Number.NaN, Number.POSITIVE_INFINITY]) {
      expect(
        thrownBy(() => student.fibonacci(n)),
        `the error of fibonacci(${n})`,
      ).toBe('RangeError');
    }
  },
);

check(
  'multi-own-bytes',
  {
    title: 'A multi-writer protects its bytes and its sinks from changes',
    points: 1,
    requires: ['1.12', '1.13'],
    hint: 'Copy both arrays.',
  },
  (student) => {
    const a = createSink('a', { max: 3 }, { overwrites: true });
    const b = createSink('b', { max: 3 }, { overwrites: true });
    const late = createSink('late', { max: 3 });
    const sinks = [a.sink, b.sink];
    const writer = new student.MultiWriter(sinks);
    sinks.push(late.sink);
    const bytes = new Uint8Array([1, 2, 3]);
    writer.write(bytes);
    expect(b.taken, 'the bytes that sink b got, after sink a changed its own').toEqual([1, 2, 3]);
    expect([...bytes], 'the bytes of the caller').toEqual([1, 2, 3]);
    expect(late.calls(), 'how often a sink was called that the caller added later').toBe(0);
  },
);

check(
  'parse-round-trip',
  {
    title: 'parseEndpoint accepts all valid endpoints',
    points: 1,
    requires: ['1.14', '1.15', '1.16'],
    hint: 'Try hosts of dots and dashes, and ports with one to five digits.',
  },
  property(
    [
      fc.string({ unit: fc.constantFrom('a', 'z', '0', '9', '.', '-'), minLength: 1, maxLength: 12 }),
      fc.oneof(fc.constantFrom(1, 9, 10, 9999, 10_000, 65_535), fc.integer({ min: 1, max: 65_535 })),
    ],
    (student, host, port) => {
      expectFields(student.parseEndpoint(`${host}:${port}`), `parseEndpoint("${host}:${port}")`).toEqual({
        ok: true,
        value: { host, port },
      });
    },
    { runs: 80 },
  ),
);
