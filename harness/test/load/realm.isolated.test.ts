import { beforeAll, describe, expect, it } from 'vitest';
import { reachableFrom } from '../../src/load/freeze-modules.ts';
import { loadFactory, lockRealm, makeCompartment } from '../../src/load/realm.ts';

describe('a locked realm', () => {
  let compartment: Compartment;
  beforeAll(() => {
    lockRealm({ promises: false });
    compartment = makeCompartment({ promises: false });
  });

  it('freezes all prototypes, including those of typed arrays', () => {
    const { Int32Array: typed } = globalThis;
    const prototypes = [Object, Array, Map, Set, Error, TypeError, typed, Uint8Array, Float64Array].map(
      (one): object => one.prototype,
    );
    for (const prototype of [...prototypes, Object.getPrototypeOf(typed.prototype) as object]) {
      expect(Object.isFrozen(prototype)).toBe(true);
      for (const property of Object.values(Object.getOwnPropertyDescriptors(prototype))) {
        for (const part of [property.value, property.get, property.set]) {
          if (typeof part === 'function') expect(Object.isFrozen(part)).toBe(true);
        }
      }
    }
    expect(() => compartment.evaluate(`'use strict'; Object.prototype.x = 1`)).toThrow(TypeError);
    expect(() => compartment.evaluate(`'use strict'; Int32Array.prototype[0] = 1`)).toThrow(TypeError);
    expect(() => compartment.evaluate(`'use strict'; Object.prototype.toString = 1`)).toThrow(TypeError);
  });

  it('freezes everything that the globals lead to', () => {
    const reached = [...reachableFrom([compartment.globalThis])];
    expect(reached.filter((value) => !Object.isFrozen(value))).toEqual([]);
    expect(reached).toContain(compartment.evaluate('Math.random'));
  });

  it('freezes the methods that only a getter leads to', () => {
    for (const name of Object.getOwnPropertyNames(Object.prototype))
      expect(Object.isFrozen(Reflect.get({}, name)), name).toBe(true);
  });

  it('restores the original Object.freeze', () => {
    expect(compartment.evaluate('String(Object.freeze)')).toBe('function freeze() { [native code] }');
  });

  it('allows assignments to fields that also exist in the prototype', () => {
    const counts = compartment.evaluate(`'use strict';
      const counts = {};
      for (const word of ['constructor', 'toString', 'valueOf', 'hasOwnProperty', 'constructor'])
        counts[word] = (Object.hasOwn(counts, word) ? counts[word] : 0) + 1;
      counts`) as Record<string, number>;
    expect(Object.entries(counts)).toEqual([
      ['constructor', 2],
      ['toString', 1],
      ['valueOf', 1],
      ['hasOwnProperty', 1],
    ]);
    const named = compartment.evaluate(`'use strict';
      class Late extends TypeError { constructor() { super(); this.name = 'Late'; this.message = 'too late'; } }
      String(new Late())`);
    expect(named).toBe('Late: too late');
  });

  it('freezes the prototypes of all errors that it throws', () => {
    const calls = [
      'structuredClone(() => 1)',
      "new TextDecoder('none')",
      'new TextEncoder().encodeInto(1, 2)',
      "'a'.normalize('none')",
      'null.x',
    ];
    for (const call of calls) {
      const error = compartment.evaluate(`(() => { try { ${call}; } catch (error) { return error; } })()`);
      expect(error).toBeInstanceOf(Error);
      for (let one: unknown = Object.getPrototypeOf(error); one !== null; one = Object.getPrototypeOf(one)) {
        expect(Object.isExtensible(one)).toBe(false);
        expect(Object.isFrozen(Object(one).constructor)).toBe(true);
      }
    }
  });

  it('shares only frozen objects between two loads of a submission', () => {
    const text = `() => (() => {
      const inner = { list: [{ deep: 1 }], typed: new Uint8Array(2), weak: new WeakMap() };
      class Base { static known = new Map([[inner, inner]]); get shown() { return 1; } }
      class Subject extends Base { static hidden = Object.freeze({ inner }); method() {} }
      Object.defineProperty(Subject, Symbol.for('secret'), { value: { kept: [] } });
      return { files: { 'a.ts': () => ({ Subject }) } };
    })`;
    const load = loadFactory(text, { Subject: 'a.ts' }, { locked: true, promises: false });
    const [first, second] = [load({}), load({})].map((get) => reachableFrom([get('Subject')]));
    const shared = [...first].filter((value) => second.has(value));
    expect(shared.filter((value) => !Object.isFrozen(value))).toEqual([]);
    expect(shared.length).toBeGreaterThan(20);
  });
});
