import './ses-freeze.ts';
import 'ses';
import './restore-freeze.ts';
import { runScript } from '#host/scripts';
import { type Counter, counter as usualCounter } from '../node/counter.ts';
import { freezeCompletely, reachableFrom } from './freeze-modules.ts';
import { refuseGlobals, refuseLastMatch } from './refusals.ts';
import { hideFrames, SUBMISSION_URL } from './stack.ts';
import { runTopLevel } from './top-level.ts';
import { refuseUndeclaredNames } from './undeclared-names.ts';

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

/** SES looks up a global at each use, and V8 can't optimize that. So the most common ones become constants around the submission. */
const COMMON_GLOBALS = 'Array, JSON, Map, Math, Number, Object, Set, String';

let lockedDown = false;

/**
 * Freezes the intrinsics of this realm with SES. Code that changes intrinsics must be loaded before.
 */
export function lockRealm(options: Pick<RealmOptions, 'promises' | 'stacks'>): void {
  if (lockedDown) return;
  lockedDown = true;
  // It returns a promise.
  if (!options.promises) Reflect.deleteProperty(Array, 'fromAsync');
  repairIntrinsics({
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
  refuseLastMatch();
  hardenIntrinsics();
  // `structuredClone` throws it, and a submission could store state on its prototype.
  harden(DOMException);
  if (options.stacks === undefined) hideFrames();
}

/** Creates a Compartment for a submission. Using something unavailable throws a `ReferenceError` with advice. */
export function makeCompartment(options: Pick<RealmOptions, 'promises'>): Compartment {
  const compartment = new Compartment({ __options__: true });
  refuseGlobals(compartment.globalThis, options.promises);
  const clone = harden((value: unknown) => structuredClone(value));
  Object.defineProperty(compartment.globalThis, 'structuredClone', { value: clone, enumerable: false });
  // SES freezes these but leaves them out, because they show the bits of a NaN. No secret of the judge is in those.
  Object.defineProperties(compartment.globalThis, {
    Float32Array: { value: Float32Array },
    Float64Array: { value: Float64Array },
  });
  // SES first looks for names in an empty object. Its inherited `valueOf` would hand out that object, which all runs share.
  Object.setPrototypeOf(compartment.evaluate('valueOf()'), null);
  refuseUndeclaredNames(compartment.globalThis);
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
    // A run that fails because something is unavailable must fail in the debugger too.
    const scope: object = Object.assign(Object.create(null), { Math });
    refuseGlobals(scope, options.promises);
    refuseUndeclaredNames(scope);
    const source = `(scope) => { with (scope) return ${code}\n}`;
    const evaluate = runScript(source, SUBMISSION_URL) as (scope: object) => Instrumented;
    const make = evaluate(scope)(counter);
    const load = (console: object): Exports => exportsOf(make(console), exports);
    return Object.assign(load, { numbers: make({}).numbers });
  }
  lockRealm(options);
  const compartment = makeCompartment(options);
  const source = `const { ${COMMON_GLOBALS} } = this; ${code}\n//# sourceURL=${SUBMISSION_URL}`;
  const make = (compartment.evaluate(source) as Instrumented)(counter);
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
    const result = runTopLevel(() => files[path]?.());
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
