import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MessageError, toMessage, toValue } from '../../src/node/message.ts';
import type { Value } from '../../src/node/node.ts';

const trap = (): never => {
  throw new Error('code of the submission ran');
};

function errorOf(attempt: () => unknown): Pick<MessageError, 'path' | 'what' | 'instead'> {
  try {
    attempt();
  } catch (error) {
    if (error instanceof MessageError) return { path: error.path, what: error.what, instead: error.instead };
    throw error;
  }
  throw new Error('no error');
}

const anyValue = fc.letrec<{ value: Value }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 4 },
    fc.constantFrom<Value>(null, undefined, true, -0, Number.NaN, Number.POSITIVE_INFINITY, 3n),
    fc.double(),
    fc.string(),
    fc.array(tie('value'), { maxLength: 4 }),
    fc.dictionary(fc.oneof(fc.string(), fc.constant('__proto__'), fc.constant('toString')), tie('value'), {
      maxKeys: 4,
      noNullPrototype: true,
    }),
  ),
})).value;

/** Every object in a value. */
function* objectsOf(v: Value): Generator<object> {
  if (typeof v !== 'object' || v === null) return;
  yield v;
  for (const inner of Object.values(v)) yield* objectsOf(inner);
}

describe('toMessage()', () => {
  it('copies all levels', () => {
    const slots = [{ value: 'a' }];
    const original = { type: 'accept', slots };
    const message = toMessage(original);
    Object.assign(slots[0] ?? {}, { value: 'b' });
    slots.push({ value: 'c' });
    original.type = 'other';
    expect(message).toStrictEqual({ type: 'accept', slots: [{ value: 'a' }] });
  });

  it('returns an equal, frozen value that shares no objects with the original', () => {
    fc.assert(
      fc.property(anyValue, (original) => {
        const copy = toValue(original, 'value', Number.POSITIVE_INFINITY);
        expect(copy).toStrictEqual(original);
        const originalObjects = new Set(objectsOf(original));
        for (const object of objectsOf(copy)) {
          expect(originalObjects.has(object)).toBe(false);
          expect(Object.isFrozen(object)).toBe(true);
        }
      }),
      { numRuns: 500 },
    );
  });

  it('normalizes shared objects, holes in arrays and missing prototypes', () => {
    const shared = { n: 1 };
    const sparse = [1];
    sparse[2] = 3;
    const bare = Object.assign(Object.create(null), { a: 1 });
    const message = toMessage({ type: 'a', shared: [shared, shared], sparse, bare });
    expect(message).toStrictEqual({
      type: 'a',
      shared: [{ n: 1 }, { n: 1 }],
      sparse: [1, undefined, 3],
      bare: { a: 1 },
    });
  });

  it('copies the value of a getter', () => {
    const message = toMessage({
      type: 'a',
      get x() {
        return [1];
      },
    });
    expect(Object.getOwnPropertyDescriptor(message, 'x')?.value).toEqual([1]);
  });

  it('copies a field named `__proto__`, not the prototype', () => {
    const message = toMessage(JSON.parse('{"type":"a","__proto__":{"x":1}}'));
    expect(Object.getPrototypeOf(message)).toBe(Object.prototype);
    expect(Object.keys(message)).toEqual(['type', '__proto__']);
  });

  it.each<[string, unknown, string, RegExp]>([
    ['a Map', new Map(), 'message.slots[3].value', /\[\.\.\.map\]/],
    ['a Set', new Set(), 'message.slots[3].value', /\[\.\.\.set\]/],
    ['an instance of Ballot', new (class Ballot {})(), 'message.slots[3].value', /\{ \.\.\.object \}/],
    ['an instance of a class', new (class {})(), 'message.slots[3].value', /\{ \.\.\.object \}/],
    ['a function', () => 1, 'message.slots[3].value', /data/],
    ['a symbol', Symbol('a'), 'message.slots[3].value', /string/],
    ['a Date', new Date(0), 'message.slots[3].value', /messages hold numbers/],
    ['a Promise', Promise.resolve(), 'message.slots[3].value', /messages hold numbers/],
    ['an Error', new Error('a'), 'message.slots[3].value', /messages hold numbers/],
    ['a Uint8Array', new Uint8Array(1), 'message.slots[3].value', /messages hold numbers/],
    ['a Proxy', new Proxy({}, { ownKeys: trap, getPrototypeOf: trap }), 'message.slots[3].value', /hold/],
    [
      'a field of an array',
      Object.assign([1], { x: 1 }),
      'message.slots[3].value.x',
      /object with the array/,
    ],
  ])('rejects %s', (what, invalid, path, instead) => {
    const attempt = () => toMessage({ type: 'a', slots: [1, 2, 3, { value: invalid }] });
    expect(errorOf(attempt)).toEqual({ path, what, instead: expect.stringMatching(instead) });
  });

  it('explains the error and how to fix it', () => {
    expect(() => toMessage({ type: 'a', promises: new Map() })).toThrow(
      'message.promises is a Map: send its entries as an array: [...map].',
    );
  });

  it.each<[unknown, string, string]>([
    [undefined, 'message', 'undefined'],
    ['prepare', 'message', 'a string'],
    [['prepare'], 'message', 'an array'],
    [{ round: 1 }, 'message.type', 'missing'],
    [{ type: 1 }, 'message.type', 'a number'],
    [{ type: {} }, 'message.type', 'an object'],
    [Object.create(null), 'message.type', 'missing'],
  ])('rejects %j, which has no valid type', (invalid, path, what) => {
    expect(errorOf(() => toMessage(invalid))).toEqual({
      path,
      what,
      instead: expect.stringContaining('prepare'),
    });
  });

  it('rejects cycles', () => {
    const log: unknown[] = [];
    log.push({ log });
    expect(errorOf(() => toMessage({ type: 'a', log }))).toMatchObject({
      path: 'message.log[0].log',
      what: 'part of itself (a cycle)',
    });
  });

  it('accepts at most 100 levels', () => {
    const nested = (levels: number): unknown => (levels === 0 ? 1 : [nested(levels - 1)]);
    expect(() => toValue(nested(100))).not.toThrow();
    expect(errorOf(() => toValue(nested(101))).what).toBe('nested more than 100 deep');
  });

  it('counts 8 bytes for a number, 1 for a character, and 2 for each string, field name, array and object', () => {
    // Object: 2. `type`: 4 + 2. `'a'`: 1 + 2. `xs`: 2 + 2. Array: 2. Three numbers: 24.
    const message = { type: 'a', xs: [1, 2, 3] };
    expect(toMessage(message, 'message', 41)).toEqual(message);
    expect(errorOf(() => toMessage(message, 'message', 40))).toEqual({
      path: 'message',
      what: 'larger than 40 bytes (counted up to message.xs[2])',
      instead: expect.stringContaining('in parts'),
    });
    expect(toValue(0xffffn, 'value', 6)).toBe(0xffffn);
    expect(() => toValue(0xffffn, 'value', 5)).toThrow(MessageError);
    expect(toValue([null, undefined, true], 'value', 5)).toEqual([null, undefined, true]);
    expect(() => toValue([null, undefined, true], 'value', 4)).toThrow(MessageError);
  });

  it('accepts at most 4 MiB, even for sparse arrays and objects that are shared a billion times', () => {
    expect(() => toValue('a'.repeat(4_194_302))).not.toThrow();
    expect(() => toValue('a'.repeat(4_194_303))).toThrow(/larger than 4194304 bytes/);
    const sparse: unknown[] = [];
    sparse.length = 4_000_000_000;
    expect(() => toValue(sparse)).toThrow(/larger than 4194304 bytes/);
    let shared: unknown = 1;
    for (let i = 0; i < 30; i++) shared = [shared, shared];
    expect(() => toValue(shared)).toThrow(/larger than 4194304 bytes/);
  });

  it('starts paths with the given name', () => {
    expect(errorOf(() => toValue({ log: [() => 1] }, 'value')).path).toBe('value.log[0]');
    expect(errorOf(() => toMessage({}, 'indication')).path).toBe('indication.type');
  });
});
