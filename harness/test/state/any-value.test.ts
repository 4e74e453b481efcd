import { describe, expect, it } from 'vitest';
import { encodeState } from '../../src/node/state/encode.ts';

const NONE = new Set<object>();
const encode = (value) => encodeState({ value }, NONE);
const trap = () => {
  throw new Error('code of the submission ran');
};
const chain = (length) => Array.from({ length }).reduce((next) => ({ next }), null);

describe('the encoding of a node', () => {
  class Backlog extends Map {}
  class Voters extends Set {}
  class Log extends Array {}
  const phases = { idle() {}, busy() {} };

  it.each([
    ['a function', (n) => (n === 0 ? () => 'idle' : () => 'busy')],
    ['a bound method', (n) => (n === 0 ? phases.idle : phases.busy).bind(phases)],
    ['a symbol', (n) => Symbol(`phase ${n}`)],
    ['a field that a symbol names', (n) => ({ [Symbol('round')]: n })],
    ['a typed array', (n) => Uint8Array.of(n)],
    ['a subclass of Map', (n) => new Backlog([[1, n]])],
    ['a subclass of Set', (n) => new Voters([n])],
    ['a subclass of Array', (n) => Log.of(n)],
    ['a field of an array', (n) => Object.assign([1], { first: n })],
    ['a field of a Map', (n) => Object.assign(new Map(), { forEach: trap, n })],
    ['an object without a class', (n) => Object.assign(Object.create({ greet: trap }), { n })],
    ['a class of its own', (n) => Object.assign(new (class Vote {})(), { n })],
  ])('sees %s, and is the same for a new node', (_, make) => {
    expect(encode(make(0))).toBe(encode(make(0)));
    expect(encode(make(0))).not.toBe(encode(make(1)));
  });

  const traps = new Proxy({}, { get: () => trap });
  const opaque = [
    ['a Proxy', () => new Proxy({}, traps)],
    ['a Proxy', () => Object.create(new Proxy({}, traps))],
    ['a function', () => new Proxy(() => {}, traps)],
    ['a function', () => Object.defineProperty(() => {}, 'name', { get: trap })],
    ['a getter or setter', () => Object.defineProperty({}, 'round', { get: trap })],
    ['a getter or setter', () => Object.defineProperty([1], 0, { get: trap })],
    ['an iterator', () => [1].values()],
    ['a WeakMap', () => new WeakMap()],
    ['an Error', () => new Error('a')],
    ['nested too deeply', () => chain(50_000)],
  ];

  it.each(opaque)('accepts a value that is %s, without running its code', (_, make) => {
    expect(encode(make())).toBe(encode(make()));
  });

  it.each(opaque)('can’t be exact for a value that is %s', (what, make) => {
    expect(() => encodeState([make()], NONE, { exact: 'the model' })).toThrow(
      `the model can't be compared, because a part of it is ${what}.`,
    );
  });

  it('leaves out the static fields, getters and methods of a class', () => {
    class Detector {
      static readonly known = new WeakMap();
      static get name() {
        return trap();
      }
      round = 1;
      get leader() {
        return trap();
      }
      toJSON() {
        return trap();
      }
    }
    expect(encodeState(new Detector(), new Set())).toBe('C0:0:{5:round1;}');
  });
});
