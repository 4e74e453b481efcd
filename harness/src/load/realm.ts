import vm from 'node:vm';
import './ses-freeze.ts';
import 'ses';
import './restore-freeze.ts';
import { type Counter, counter as usualCounter } from '../node/counter.ts';
import { freezeCompletely, reachableFrom } from './freeze-modules.ts';
import { hideFrames, SUBMISSION_URL } from './stack.ts';

/** Returns an export of a submission, or `undefined` if it doesn't exist. The first call for a file runs the file. */
export type Exports = (name: string) => unknown;

export interface Factory {
  /** Evaluates the submission again, with new classes and module state. `console` becomes the global `console`. */
  (console: object): Exports;
  /** Evaluates it once for all nodes, if its modules have no state. Then the engine optimizes its code once, and not for each node. */
  readonly share?: (console: object) => Exports;
  /** The integers in its code. */
  readonly numbers?: readonly number[];
}

export interface RealmOptions {
  /** Whether to lock the realm and evaluate the submission in a Compartment. Only debugging runs don't. */
  readonly locked: boolean;
  /** Whether submissions may use `Promise` and async. */
  readonly promises: boolean;
  /** Keeps full stacks and source positions for a test runner. The submission can read them. */
  readonly stacks?: 'unsafe' | 'unsafe-debug';
}

const SYNCHRONOUS = 'handlers are synchronous: their effects happen when they return';
const NO_EVAL = "text can't be run as code here";
const ONLY_ENV = 'a node reaches the outside only through its Env';
/** These globals throw errors of Node, whose prototypes aren't frozen. Runs could share state there. */
const PLAIN_DATA = 'messages and state are plain data';

/** Globals that submissions may not use, with the reason. */
const FORBIDDEN_GLOBALS: Readonly<Record<string, string>> = {
  eval: NO_EVAL,
  Function: NO_EVAL,
  Compartment: NO_EVAL,
  lockdown: NO_EVAL,
  harden: NO_EVAL,
  // It could hide a method `asymmetricMatch` from `whyNotComparable`, and then be equal to any expected value.
  Proxy: 'it could show a check a different value at each read',
  WeakRef: 'it depends on garbage collection',
  process: ONLY_ENV,
  require: ONLY_ENV,
  Buffer: ONLY_ENV,
  fetch: ONLY_ENV,
  TextEncoder: PLAIN_DATA,
  TextDecoder: PLAIN_DATA,
  performance: 'use env.now()',
  setTimeout: 'use env.setTimer(name, ms)',
  setInterval: 'use env.setTimer(name, ms)',
  setImmediate: 'use env.setTimer(name, ms)',
  queueMicrotask: SYNCHRONOUS,
};
const FORBIDDEN_WITHOUT_PROMISES = { Promise: SYNCHRONOUS };

let lockedDown = false;

/**
 * Freezes the intrinsics of this realm with SES. Code that changes intrinsics must be loaded before.
 */
export function lockRealm(options: Pick<RealmOptions, 'promises' | 'stacks'>): void {
  if (lockedDown) return;
  lockedDown = true;
  // It returns a promise.
  if (!options.promises) Reflect.deleteProperty(Array, 'fromAsync');
  lockdown({
    errorTaming: options.stacks ?? 'unsafe',
    overrideTaming: 'min',
    stackFiltering: 'verbose',
    consoleTaming: 'unsafe',
    localeTaming: 'unsafe',
    domainTaming: 'unsafe',
    errorTrapping: 'none',
    unhandledRejectionTrapping: 'none',
    reporting: 'none',
  });
  // `structuredClone` throws it, and a submission could store state on its prototype.
  harden(DOMException);
  if (options.stacks === undefined) hideFrames();
}

/**
 * Creates a Compartment for a submission. Reading a forbidden global throws a `ReferenceError` with the reason. In plain SES it would be
 * `undefined`, and fail later with a worse message.
 */
export function makeCompartment(options: Pick<RealmOptions, 'promises'>): Compartment {
  const compartment = new Compartment({ __options__: true });
  const forbidden = options.promises
    ? FORBIDDEN_GLOBALS
    : { ...FORBIDDEN_GLOBALS, ...FORBIDDEN_WITHOUT_PROMISES };
  for (const [name, reason] of Object.entries(forbidden)) {
    const get = harden(() => {
      throw new ReferenceError(`${name} isn't available: ${reason}`);
    });
    Object.defineProperty(compartment.globalThis, name, { get, configurable: false, enumerable: false });
  }
  const clone = harden((value: unknown) => structuredClone(value));
  Object.defineProperty(compartment.globalThis, 'structuredClone', { value: clone, enumerable: false });
  // SES freezes these but leaves them out, because they show the bits of a NaN. No secret of the judge is in those.
  Object.defineProperties(compartment.globalThis, {
    Float32Array: { value: Float32Array },
    Float64Array: { value: Float64Array },
  });
  // All runs share the global object.
  harden(compartment.globalThis);
  return compartment;
}

/** The value of `Bundle.code`. */
type Instrumented = (counter: Counter) => Bundled;

type Bundled = (console: object) => {
  readonly files: Readonly<Record<string, () => unknown>>;
  /** The values of all module variables, if the modules have no state. */
  readonly constants?: () => readonly unknown[];
  readonly numbers: readonly number[];
};

/**
 * Evaluates a bundled submission. `exports` maps each export to its file. Only shared modules are frozen.
 * Throws a `SyntaxError` if `code` can't be evaluated.
 */
export function loadFactory(
  code: string,
  exports: Readonly<Record<string, string>>,
  options: RealmOptions,
  counter: Counter = usualCounter,
): Factory {
  if (!options.locked) {
    const make = (vm.runInThisContext(code, { filename: SUBMISSION_URL }) as Instrumented)(counter);
    const load = (console: object): Exports => exportsOf(make(console), exports);
    return Object.assign(load, { numbers: make({}).numbers });
  }
  lockRealm(options);
  const compartment = makeCompartment(options);
  const make = (compartment.evaluate(`${code}\n//# sourceURL=${SUBMISSION_URL}`) as Instrumented)(counter);
  const load = (console: object): Exports => exportsOf(make(console), exports);
  const { constants, numbers } = make({});
  if (constants === undefined) return Object.assign(load, { numbers });
  const intrinsics = reachableFrom([compartment.globalThis, globalThis.Object]);
  const share = (console: object) => {
    const bundled = make(console);
    const frozen = new Set<unknown>();
    const freezeAll = () => freezeCompletely(bundled.constants?.() ?? [], intrinsics, frozen);
    return exportsOf(bundled, exports, freezeAll);
  };
  return Object.assign(load, { share, numbers });
}

function exportsOf(
  { files }: ReturnType<Bundled>,
  exports: Readonly<Record<string, string>>,
  onLoad?: () => void,
): Exports {
  const loaded = new Map<string, unknown>();
  const load = (path: string): unknown => {
    if (loaded.has(path)) return loaded.get(path);
    const result = files[path]?.();
    // A text file is a string. Copy the exports of a module, because its bindings could change.
    const values = typeof result === 'string' ? result : { ...Object(result) };
    if (typeof values !== 'string') onLoad?.();
    loaded.set(path, values);
    return values;
  };
  return (name) => {
    const path = Object.hasOwn(exports, name) ? exports[name] : undefined;
    if (path === undefined) return undefined;
    const values = load(path);
    return typeof values === 'string' ? values : Reflect.get(Object(values), name);
  };
}
