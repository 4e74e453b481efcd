/** Evaluates code in a worker. */
import type { Scripts } from '../contract.ts';

// biome-ignore lint/security/noGlobalEval: A worker has no other way to run text. Locking the realm replaces the global one.
const evaluate = globalThis.eval;

export const runScript: Scripts['runScript'] = (code, filename) =>
  evaluate(`${code}\n//# sourceURL=${filename.replace(/\s/g, '_')}`);

/** A worker can't create an empty realm and look. */
const LANGUAGE_GLOBALS = `
  AggregateError Array ArrayBuffer AsyncDisposableStack Atomics BigInt BigInt64Array BigUint64Array Boolean DataView Date
  DisposableStack Error EvalError FinalizationRegistry Float16Array Float32Array Float64Array Function Infinity Int16Array Int32Array
  Int8Array Intl Iterator JSON Map Math NaN Number Object Promise Proxy RangeError ReferenceError Reflect RegExp Set SharedArrayBuffer
  String SuppressedError Symbol SyntaxError Temporal TypeError URIError Uint16Array Uint32Array Uint8Array Uint8ClampedArray WeakMap
  WeakRef WeakSet WebAssembly console decodeURI decodeURIComponent encodeURI encodeURIComponent escape eval globalThis isFinite isNaN
  parseFloat parseInt undefined unescape`;

export const languageGlobals: Scripts['languageGlobals'] = () => LANGUAGE_GLOBALS.trim().split(/\s+/);
