/** Code with fewer own names is common. */
const MIN_NAMES = 3;

const KEYWORDS =
  'abstract any as async await boolean break case catch class const constructor continue debugger declare default delete do else enum export extends false finally for from function get if implements import in infer instanceof interface is keyof let namespace never new null number object of override private protected public readonly return satisfies set static string super switch symbol this throw true try type typeof undefined unknown var void while with yield bigint';

const GLOBALS =
  'Array ArrayBuffer BigInt Boolean DataView Date Error Function Infinity Iterator JSON Map Math NaN Number Object Promise Proxy Reflect RegExp Set String Symbol TypeError Uint8Array WeakMap WeakSet';

/** Keywords, and built-in objects with their members. */
const LANGUAGE_WORDS = new Set([
  ...KEYWORDS.split(' '),
  ...GLOBALS.split(' ').flatMap((name) => {
    const value: unknown = Reflect.get(globalThis, name);
    const prototype: unknown = Reflect.get(Object(value), 'prototype');
    return [
      name,
      ...Object.getOwnPropertyNames(Object(value)),
      ...Object.getOwnPropertyNames(Object(prototype)),
    ];
  }),
  // Names of `Env` in `harness/student`.
  ...['env', 'id', 'nodes', 'send', 'to', 'message', 'type', 'emit', 'setTimer', 'cancelTimer', 'storage'],
  // Names from Node's documentation of events and sockets.
  ...[
    'console',
    'error',
    'resolve',
    'reject',
    'on',
    'once',
    'data',
    'chunk',
    'close',
    'end',
    'socket',
    'createServer',
    'request',
    'response',
    'gi',
  ],
]);

/**
 * Returns whether anyone would write this code in the same way, such as `new Promise((resolve, reject) => {`:
 * it has almost no names of its own.
 */
export function isCommonCode(sequence: readonly string[]): boolean {
  const names = new Set(sequence.filter((word) => /^[A-Za-z_$]./.test(word) && !LANGUAGE_WORDS.has(word)));
  return names.size < MIN_NAMES;
}
