import { checksOf, expect, expectFields, fc, formatValue, note, property } from 'harness/author';
import type { Lab1 } from './interface.ts';
import { expectOwnState } from './support/own-state.ts';
import { createSink } from './support/sinks.ts';

const check = checksOf<Lab1>('language');

check(
  'fib-values',
  {
    title: 'fibonacci returns exact values',
    points: 1,
    requires: ['1.1'],
    hint: 'Use bigint for all sums, starting with 0n and 1n.',
  },
  (student) => {
    for (const [n, value] of [0n, 1n, 1n, 2n, 3n, 5n, 8n, 13n].entries()) {
      expect(student.fibonacci(n), `fibonacci(${n})`).toBe(value);
    }
    expect(student.fibonacci(100), 'fibonacci(100)').toBe(354224848179261915075n);
  },
);

/** A closed form, from the generating function. Students can read this file, and the loop is their task. */
function exactFibonacci(n: number): bigint {
  const base = 4n << BigInt(n);
  return (base ** BigInt(n + 1) / (base * base - base - 1n)) % base;
}

check(
  'fib-recurrence',
  {
    title: 'Each Fibonacci number is the sum of the two before it',
    points: 1,
    requires: ['1.1'],
    hint: 'Use a loop. A function that calls itself twice makes more than 2^100 calls for n = 200.',
  },
  property(
    [fc.integer({ min: 2, max: 300 })],
    (student, n) => {
      const [a, b, c] = [student.fibonacci(n - 2), student.fibonacci(n - 1), student.fibonacci(n)];
      if (!Object.is(c, a + b)) {
        // One of the terms may be the wrong number. Then the report must end with its call.
        for (const [k, term] of [
          [n - 2, a],
          [n - 1, b],
        ] as const)
          if (term !== exactFibonacci(k))
            expect(student.fibonacci(k), `fibonacci(${k})`).toBe(exactFibonacci(k));
      }
      expect(c, `fibonacci(${n}), which is the sum of the two before it`).toBe(a + b);
    },
    { runs: 25 },
  ),
);

check(
  'rot13-examples',
  { title: 'rot13 moves letters by 13 places and keeps the rest', points: 1, requires: ['1.3', '1.4'] },
  (student) => {
    for (const [text, encoded] of [
      ['Hello', 'Uryyb'],
      ['abcdefghijklmnopqrstuvwxyz', 'nopqrstuvwxyzabcdefghijklm'],
      ['ABCDEFGHIJKLMNOPQRSTUVWXYZ', 'NOPQRSTUVWXYZABCDEFGHIJKLM'],
      [' !"#$%&\'()*+,-./0123456789:;<=>?@[\\]^_`{|}~\n', ' !"#$%&\'()*+,-./0123456789:;<=>?@[\\]^_`{|}~\n'],
      // The last two characters are the long s and the Kelvin sign. Some regular expressions treat them as s and k.
      ['Ål på øya 😀 \u017f \u212a', 'Åy cå øln 😀 \u017f \u212a'],
      ['', ''],
    ] as const) {
      expect(student.rot13(text), `rot13(${JSON.stringify(text)})`).toBe(encoded);
    }
  },
);

check(
  'student-line',
  { title: 'formatStudent returns name, id and email address', points: 1, requires: ['1.5', '1.6'] },
  (student) => {
    const ada = { firstName: 'Ada', lastName: 'Lovelace', id: 1815 };
    const withEmail = { ...ada, email: 'ada@example.org' };
    expect(student.formatStudent(withEmail), 'a student with an email address').toBe(
      'Lovelace, Ada (001815) <ada@example.org>',
    );
    for (const [id, formatted] of [
      [1815, '001815'],
      [0, '000000'],
      [123456, '123456'],
      [1234567, '1234567'],
    ] as const) {
      expect(student.formatStudent({ ...ada, id }), `a student with the id ${id}`).toBe(
        `Lovelace, Ada (${formatted})`,
      );
    }
  },
);

check(
  'errors-message',
  { title: 'An error collection summarizes its errors', points: 1, requires: ['1.8'] },
  (student) => {
    const errors = new student.ErrorCollection();
    expect(errors.message(), 'the message without errors').toBe('(0 errors)');
    for (const [error, message] of [
      ['reset', 'reset'],
      ['timeout', 'reset (and 1 other error)'],
      ['disk full', 'reset (and 2 other errors)'],
      ['reset', 'reset (and 3 other errors)'],
    ] as const) {
      errors.add(new Error(error));
      expect(errors.message(), `the message after adding "${error}"`).toBe(message);
    }
    expectOwnState('ErrorCollection', 'message()', () => {
      const one = new student.ErrorCollection();
      return () => {
        one.add(new Error('late'));
        return one.message();
      };
    });
    const unnamed = new student.ErrorCollection();
    unnamed.add(new Error(''));
    expect(unnamed.message(), 'the message for one error without a message').toBe('');
  },
);

check(
  'errors-all',
  {
    title: 'An error collection returns its errors in a new array',
    points: 1,
    requires: ['1.7'],
    hint: 'Return a copy of your array.',
  },
  (student) => {
    const errors = new student.ErrorCollection();
    const messages = () => errors.all().map(({ message }) => message);
    expect(messages(), 'the errors at the start').toEqual([]);
    for (const message of ['timeout', 'disk full', 'timeout']) errors.add(new Error(message));
    expect(messages(), 'the errors').toEqual(['timeout', 'disk full', 'timeout']);
    errors.all().pop();
    expect(messages(), 'the errors after the caller removed one from its array').toEqual([
      'timeout',
      'disk full',
      'timeout',
    ]);
  },
);

const BYTES = new Uint8Array([104, 101, 108, 108, 111]);

check(
  'multi-all',
  { title: 'A multi-writer writes all bytes to each sink', points: 1, requires: ['1.9', '1.10'] },
  (student) => {
    const sinks = [
      createSink('a', { max: 5 }),
      createSink('b', { throws: 'disk full' }),
      createSink('c', { max: 5 }),
    ];
    const writer = new student.MultiWriter(sinks.map(({ sink }) => sink));
    const { counts } = writer.write(BYTES.slice());
    expect(
      sinks.map(({ calls }) => calls()),
      'how often sinks a, b and c were called',
    ).toEqual([1, 1, 1]);
    expect(sinks[0]?.taken, 'the bytes that sink a got').toEqual([...BYTES]);
    expect(sinks[2]?.taken, 'the bytes that sink c got').toEqual([...BYTES]);
    expect(counts, 'the counts').toEqual([5, 0, 5]);
    expectOwnState('MultiWriter', 'write(bytes).counts', (number) => {
      const one = new student.MultiWriter(number === 0 ? sinks.slice(0, 1).map(({ sink }) => sink) : []);
      return () => one.write(BYTES.slice()).counts;
    });
  },
);

function keepsErrors(student: Lab1, messages: readonly string[]): boolean {
  const errors = new student.ErrorCollection();
  for (const message of messages) errors.add(new Error(message));
  return `${errors.all().map(({ message }) => message)}` === `${messages}`;
}

check(
  'multi-failures',
  {
    title: 'A multi-writer reports errors and short writes',
    points: 1,
    requires: ['1.11'],
    hint: 'Catch errors inside the loop, and create a new ErrorCollection for each call.',
  },
  (student) => {
    const sinks = [
      createSink('a', { max: 2 }),
      createSink('b', { throws: 'disk full' }),
      createSink('c', { max: 5 }),
      createSink('d', { max: 0 }),
    ];
    const writer = new student.MultiWriter(sinks.map(({ sink }) => sink));
    const due = ['short write: 2 of 5 bytes', 'disk full', 'short write: 0 of 5 bytes'];
    for (const call of ['first', 'second']) {
      const { errors } = writer.write(BYTES.slice());
      const messages = errors.all().map(({ message }) => message);
      // A report shows the code of the last call, which is `all`. If that works, `write` is wrong.
      if (`${messages}` !== `${due}` && keepsErrors(student, due)) {
        note('// ErrorCollection works, so look at write. The check calls it once more:');
        writer.write(BYTES.slice());
      }
      expect(messages, `the errors of the ${call} call`).toEqual(due);
    }
  },
);

const VALID_ENDPOINTS = [
  ['node-1.example.org:8080', 'node-1.example.org', 8080],
  ['10.0.0.1:1', '10.0.0.1', 1],
  ['localhost:65535', 'localhost', 65535],
] as const;

const INVALID_ENDPOINTS: readonly (readonly [string, { readonly [field: string]: string }])[] = [
  ['localhost', { kind: 'no-colon' }],
  ['', { kind: 'no-colon' }],
  [':80', { kind: 'bad-host', host: '' }],
  ['Node:80', { kind: 'bad-host', host: 'Node' }],
  ['a:b:80', { kind: 'bad-host', host: 'a:b' }],
  ['a\nb:80', { kind: 'bad-host', host: 'a\nb' }],
  ['a_b:80', { kind: 'bad-host', host: 'a_b' }],
  ['a b:x', { kind: 'bad-host', host: 'a b' }],
  ['a:', { kind: 'bad-port', port: '' }],
  ['a:0', { kind: 'bad-port', port: '0' }],
  ['a:080', { kind: 'bad-port', port: '080' }],
  ['a:65536', { kind: 'bad-port', port: '65536' }],
  ['a:+80', { kind: 'bad-port', port: '+80' }],
  ['a:80 ', { kind: 'bad-port', port: '80 ' }],
  ['a:8e1', { kind: 'bad-port', port: '8e1' }],
  ['a:80x', { kind: 'bad-port', port: '80x' }],
];

check(
  'parse-examples',
  {
    title: 'parseEndpoint returns host and port, or the first problem',
    points: 1,
    requires: ['1.17', '1.14', '1.15', '1.16'],
  },
  (student) => {
    for (const [text, host, port] of VALID_ENDPOINTS) {
      const value = { host, port };
      expectFields(student.parseEndpoint(text), `parseEndpoint(${JSON.stringify(text)})`).toEqual({
        ok: true,
        value,
      });
    }
    for (const [text, error] of INVALID_ENDPOINTS) {
      expectFields(student.parseEndpoint(text), `parseEndpoint(${JSON.stringify(text)})`).toEqual({
        ok: false,
        error,
      });
    }
  },
);

check(
  'parse-total',
  {
    title: 'parseEndpoint accepts only valid endpoints, and never throws',
    points: 1,
    requires: ['1.16', '1.15', '1.17'],
    hint: 'Number("") is 0 and Number(" 80 ") is 80. Match the whole port with a regular expression, from ^ to $.',
  },
  property(
    [
      fc.oneof(
        fc.string(),
        fc.string({ unit: fc.constantFrom(':', 'a', '9', '-', ' ', '0', '\n', 'Å') }),
        fc
          .tuple(fc.string({ unit: fc.constantFrom('a', '.'), minLength: 1 }), fc.string())
          .map((parts) => parts.join(':')),
      ),
    ],
    (student, text) => {
      const result = student.parseEndpoint(text);
      if (result.ok) {
        const { host, port } = result.value;
        expect(`${host}:${port}`, 'the host and port of the result').toBe(text);
        expect(/^[-.0-9a-z]+$/.test(host), `whether the accepted host ${formatValue(host)} is valid`).toBe(
          true,
        );
        expect(
          Number.isInteger(port) && port >= 1 && port <= 65535,
          `whether the accepted port ${formatValue(port)} is valid`,
        ).toBe(true);
      } else {
        expect(['no-colon', 'bad-host', 'bad-port'], 'the kinds of errors').toContain(result.error.kind);
      }
    },
    { runs: 150 },
  ),
);
