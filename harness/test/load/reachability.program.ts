/**
 * Calls every function that a submission can reach. Prints as JSON which of them return a promise or evaluate text, and the number of
 * calls.
 */
import { types } from 'node:util';
import { runInThisContext } from 'node:vm';
import { lockRealm, makeCompartment } from '../../src/load/realm.ts';

const MARK = 'evaluatedText';
/** Sets a global when it is evaluated, as a statement or as a function body. */
const TEXT = `globalThis.${MARK} = true`;

// Most calls throw, and stacks are slow.
Error.stackTraceLimit = 0;
process.on('unhandledRejection', () => {});
lockRealm({ promises: false });
const compartment = makeCompartment({ promises: false });
/** Positive controls: the program must find these functions, and no others. */
const planted = {
  promise: harden(() => Promise.resolve(1)),
  evaluator: harden((text: string) => runInThisContext(text)),
  Compartment,
};
const makeSamples = `({
  array: [1, 2], object: {}, arrow: () => 1, fn: function () {}, Class: class {}, generator: (function* () { yield 1; })(),
  generatorFn: function* () {}, map: new Map([[1, 2]]), set: new Set([1]), regexp: /a/g, error: new TypeError('x'),
  string: 'text', number: 1, bigint: 1n, boolean: true, symbol: Symbol('s'), buffer: new ArrayBuffer(8),
  typed: new Uint8Array(4), view: new DataView(new ArrayBuffer(8)),
  arrayIterator: [1][Symbol.iterator](), mapIterator: new Map().entries(), matchAll: 'aa'.matchAll(/a/g), global: this,
})`;
const samples = compartment.evaluate(makeSamples) as Record<string, unknown>;

const seen = new Set<object>();
const functions = new Map<object, string>();
const queue: [unknown, string][] = [
  [compartment.globalThis, 'globalThis'],
  ...Object.entries(samples).map(([name, value]): [unknown, string] => [value, `<${name}>`]),
  ...Object.entries(planted).map(([name, value]): [unknown, string] => [value, `planted.${name}`]),
];
while (queue.length > 0) {
  const [value, path] = queue.pop() ?? [];
  const isObject = (typeof value === 'object' && value !== null) || typeof value === 'function';
  if (!isObject || seen.has(value)) continue;
  seen.add(value);
  if (typeof value === 'function') functions.set(value, path ?? '');
  queue.push([Object.getPrototypeOf(value), `${path}.__proto__`]);
  for (const key of Reflect.ownKeys(value)) {
    const own = Object.getOwnPropertyDescriptor(value, key);
    const name = `${path}.${String(key)}`;
    queue.push([own?.value, name], [own?.get, `get ${name}`], [own?.set, `set ${name}`]);
  }
}

const promises = new Set<string>();
const evaluators = new Set<string>();
let calls = 0;

function inspect(result: unknown, path: string, depth: number): void {
  if (types.isPromise(result)) promises.add(path);
  if (typeof result === 'function' && !functions.has(result)) {
    try {
      Reflect.apply(result, undefined, []);
    } catch {}
  }
  if (Reflect.get(globalThis, MARK) === true || Object.hasOwn(compartment.globalThis, MARK)) {
    evaluators.add(path);
    Reflect.deleteProperty(globalThis, MARK);
    Reflect.deleteProperty(compartment.globalThis, MARK);
  }
  if (depth > 0 && typeof result === 'object' && result !== null) {
    for (const key of Reflect.ownKeys(result)) {
      inspect(Object.getOwnPropertyDescriptor(result, key)?.value, path, depth - 1);
    }
  }
}

const argumentLists: unknown[][] = [
  [],
  [TEXT],
  [TEXT, TEXT],
  [samples.arrow, TEXT],
  [samples.array, samples.arrow],
  [samples.map],
];
for (const [fn, path] of functions) {
  for (const args of argumentLists) {
    for (const self of [undefined, ...Object.values(samples)]) {
      calls++;
      try {
        inspect(Reflect.apply(fn as () => unknown, self, args), path, 2);
      } catch {}
    }
    try {
      inspect(Reflect.construct(fn as new () => unknown, args), `new ${path}`, 2);
    } catch {}
  }
}
// Calls may have asynchronous effects.
await new Promise((resolve) => setImmediate(resolve));
inspect(undefined, 'later', 0);

process.stdout.write(
  JSON.stringify({ functions: functions.size, calls, promises: [...promises], evaluators: [...evaluators] }),
);
