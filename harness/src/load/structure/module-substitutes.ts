import type { FileKind } from './rule.ts';

/** Advice for each kind of file. `plain` is the default. */
type Substitute = { readonly plain: string } & Readonly<Partial<Record<FileKind | 'process', string>>>;

export const OWN_ASSERT: string =
  "Write your own: function assert(ok: unknown, message = 'assertion failed'): asserts ok { if (!ok) throw new Error(message); }";

/** Each key lists modules of Node. A submodule, such as `fs/promises`, gets the advice of its module. */
const SUBSTITUTES: Readonly<Record<string, Substitute>> = {
  assert: { plain: OWN_ASSERT },
  events: {
    plain:
      'Keep the listeners in an array, and call them: for (const listener of listeners) listener(value).',
  },
  util: {
    plain:
      'console.log prints objects, JSON.stringify(value) gives their text, and structuredClone(value) copies them. To compare two objects, compare their fields.',
    process: "Write import { types } from 'node:util'.",
  },
  crypto: {
    plain: 'For unique ids, use a counter. Instead of a hash, use JSON.stringify(value) as the key.',
    node: 'Write this.env.random() for a random number. For unique ids, combine this.env.id with a stored counter. Instead of a hash, use JSON.stringify(value) as the key.',
  },
  timers: {
    plain: 'Do the work now, and leave any waiting to the caller.',
    node: 'Write this.env.setTimer(name, ms), and continue in onTimer(name).',
    promises:
      'To wait for another task, await a promise which that task resolves. If a clock is passed to your code, pause with that one.',
  },
  perf_hooks: {
    plain: 'If you need the current time, let the caller pass it.',
    node: "Write this.env.now(): the node's own clock in ms.",
  },
  'fs sqlite': {
    plain: 'Keep the data in a field, such as a Map, and print with console.log.',
    node: 'Save data with this.env.storage.put(key, value) and sync(), read it with get(key), and print with console.log.',
  },
  'net dgram http https http2 tls dns': {
    plain: 'Return the data, and let the caller send it. Parse addresses with split or a regular expression.',
    node: 'Write this.env.send(to, message), and receive in onMessage(from, message).',
    process: 'Use node:net, node:dgram or node:http. They take host names too.',
  },
  'buffer string_decoder': {
    plain: 'Use a Uint8Array for bytes, and charCodeAt and String.fromCharCode for characters.',
    node: 'Keep an array of numbers, or a string.',
  },
  'stream readline': {
    plain: "Use an array or a generator. text.split('\\n') gives the lines of a text.",
    process:
      "Use node:stream, or collect the chunks of the event 'data' and join them with Buffer.concat(chunks).",
  },
  'path url querystring': { plain: 'Use the methods of strings, such as split, slice and lastIndexOf.' },
  'child_process cluster worker_threads': {
    plain: 'Call the function directly: your code runs in one thread.',
  },
  'process os': {
    plain: 'Keep settings in constants, throw to report an error, and print with console.log.',
    process: 'Remove the import. Keep settings in constants, or use the global process.',
  },
  console: { plain: 'Remove the import: console is a global.' },
  v8: { plain: 'Copy with structuredClone(value), and serialize with JSON.stringify(value).' },
  test: { plain: "Move your tests into a file *.test.ts, and don't import it from your code." },
};

/** What to write instead of importing a module of Node, with or without `node:`. */
export function substituteFor(specifier: string, kind: FileKind | 'process'): string | undefined {
  const [name = ''] = specifier.replace(/^node:/, '').split('/');
  const substitute = Object.entries(SUBSTITUTES).find(([names]) => names.split(' ').includes(name))?.[1];
  return substitute?.[kind] ?? substitute?.plain;
}
