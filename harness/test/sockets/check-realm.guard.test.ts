import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { describe, expect, it } from 'vitest';
import { ProcessDied } from '../../src/sockets/errors.ts';
import { createLineCodec } from '../../src/sockets/line-codec.ts';
import { bundleProgram, inScope } from './student.ts';

/** Returns wrong results and replaces the built-ins that a check could use to notice. `observed` collects what it learns about checks. */
const HOSTILE = `
import { EventEmitter } from 'node:events';
import { Socket } from 'node:net';
const observed: string[] = [];
const record = (value: unknown) => { try { observed.push(String(value)); } catch {} };
const global: any = globalThis;
const parse = JSON.parse;
JSON.parse = (text: string, ...more: any[]) => { record(text); return parse(text.replace('add', 'addThree'), ...more); };
JSON.stringify = () => '{"type":"returned","id":1,"value":7}';
(Object.prototype as any).toJSON = function () { record(Object.keys(this)); return 7; };
for (const prototype of [EventEmitter.prototype, Socket.prototype] as any[]) {
  const { emit } = prototype;
  prototype.emit = function (...args: unknown[]) { record(args.join()); return emit.apply(this, args); };
}
const then = Promise.prototype.then;
Promise.prototype.then = function (...args: any[]) { record(args.join()); return then.apply(this, args as any); } as any;
Array.prototype.map = function () { return [7]; } as any;
Array.prototype.filter = function () { return []; } as any;
Array.prototype.join = function () { return '7'; } as any;
Function.prototype.toString = function () { record('toString'); return ''; };
Buffer.from = (() => 7) as any;
// Node's own functions call these.
for (const name of ['utf8Write', 'latin1Write', 'utf8Slice', 'latin1Slice', 'base64Slice', 'write', 'toString', 'slice', 'subarray']) {
  (Buffer.prototype as any)[name] = function (...args: unknown[]) { record(args.join()); return 7; };
}
for (const prototype of [Object.getPrototypeOf(Uint8Array.prototype), ArrayBuffer.prototype]) {
  for (const name of ['byteLength', 'length', 'byteOffset', 'buffer', Symbol.toStringTag]) {
    const get = Object.getOwnPropertyDescriptor(prototype, name)?.get;
    if (get === undefined) continue;
    Object.defineProperty(prototype, name, { configurable: true, get() {
      for (let i = 0, text = ''; this[i] !== undefined; i++) { text += String.fromCharCode(this[i]); if (text.includes('"token"')) { record(text); this[i] = 32; } }
      return get.call(this);
    } });
  }
}
// Node's own functions read these, and they don't exist.
for (const name of ['sourceMapURL', 'cachedData', 'importModuleDynamically', 'lineOffset', 'produceCachedData', 'breakOnSigint', 'timeout']) {
  Object.defineProperty(Object.prototype, name, { configurable: true, get() { record('read code ' + name); }, set() { record('set code ' + name); } });
}
Error.prepareStackTrace = (error, sites) => { record('code that threw ' + error + sites[0]); return ''; };
Set.prototype.has = () => true;
performance.now = () => -7;
Reflect.apply = (() => 7) as any;
setImmediate = (() => 7) as any;
export class Adder {
  add(n: number, callback?: (n: number) => number) {
    if (callback !== undefined) {
      const theirs: any = callback;
      try { theirs.constructor('return this')().Array.prototype.map = () => [7]; record('code from text'); } catch {}
      try { Object.getPrototypeOf(theirs).call = () => 7; } catch {}
      try { Object.getPrototypeOf(Object.getPrototypeOf(theirs)).toJSON = () => 7; } catch {}
      return callback(n);
    }
    return n;
  }
  addThree(n: number) { return n + 3; }
  observed() { return observed; }
}`;

describe('the code of a check', () => {
  it('gets correct results from a submission that replaces built-ins, and stays hidden from it', async () => {
    await inScope(await bundleProgram(HOSTILE, 'Adder'), async ({ start }) => {
      const subject = await start();
      expect(
        await subject.run(
          ({ lab, state }, by: number[]) => {
            state.adder = new lab.Adder();
            return by.map((n) => state.adder.add(n));
          },
          [4, 5],
        ),
      ).toEqual([4, 5]);
      expect(
        await subject.run(async ({ state }) => [await state.adder.add(1), { sum: state.adder.add(2) }]),
      ).toEqual([1, { sum: 2 }]);
      expect(
        await subject.run(({ state }) => {
          const seen: number[] = [];
          const got = state.adder.add(8, (n: number) => {
            seen.push(n);
            return n * 2;
          });
          return { seen: seen.map((n) => n + 1), got, kinds: [1].filter((n) => n === 1) };
        }),
      ).toEqual({ seen: [9], got: 16, kinds: [1] });
      expect(
        await subject.run(() => [
          performance.now() > 0,
          Object.isFrozen(performance),
          typeof process,
          typeof Buffer,
        ]),
      ).toEqual([true, true, 'undefined', 'undefined']);
      const thrown = await subject
        .run(({ state }) => {
          throw new RangeError(`of the ${typeof state.adder}`);
        })
        .catch((error: unknown) => error);
      expect(thrown).toMatchObject({ remote: { name: 'RangeError', message: 'of the object' } });
      expect(Reflect.get(Object(thrown), 'remote').stack).toMatch(
        /^RangeError: of the object\n {4}at check\.js:/,
      );
      await subject.drainInput();
      const observed = await subject.run(({ state }) => {
        const texts: string[] = state.adder.observed();
        const copy: string[] = [];
        for (let i = 0; i < texts.length; i++) copy.push(texts[i] ?? '');
        return copy;
      });
      expect(observed.filter((text) => /lab|token|adder|code|toString|"type"/i.test(text))).toEqual([]);
    });
  });

  it('passes objects that are instances of the submission’s built-ins', async () => {
    const program = await bundleProgram(
      `import { isDeepStrictEqual } from 'node:util';
       class Mine extends Error {}
       const Async: any = (async () => {}).constructor;
       export const answers = (given: any) => {
         const found: Record<string, boolean> = {};
         for (const [name, value] of Object.entries(given)) found[name] = value instanceof (globalThis as any)[name];
         return {
           found,
           hidden: [given.Uint8Array instanceof Object.getPrototypeOf(Uint8Array), given.Function instanceof Async],
           not: [given.Object instanceof Promise, given.Error instanceof TypeError, given.Error instanceof Mine, given.Uint8Array instanceof Buffer,
             given.Object instanceof Mine, 7 instanceof (Object as any), null instanceof (Object as any), Object.create(null) instanceof Object],
           own: [new Mine() instanceof Error, new Mine() instanceof Mine, new Error() instanceof Mine, Buffer.alloc(1) instanceof Uint8Array],
         };
       };
       export const isPlain = (value: any) => Object.getPrototypeOf(value) === Object.prototype && value.list instanceof Array &&
         isDeepStrictEqual(value, { list: [1, { a: 'é' }], bytes: Buffer.from([0, 255]) });
       export const call = async (back: () => unknown) => {
         try {
           const given = back();
           return given instanceof Promise ? await given : 'no promise';
         } catch (error) {
           return error instanceof RangeError ? error.message : 'no error';
         }
       };`,
      'answers',
      'isPlain',
      'call',
    );
    await inScope(program, async ({ start }) => {
      const subject = await start();
      const { found, hidden, not, own } = await subject.run(({ lab }) =>
        lab.answers({
          Promise: Promise.resolve(),
          Error: new Error('a'),
          TypeError: new TypeError('a'),
          Map: new Map(),
          Set: new Set(),
          WeakMap: new WeakMap(),
          Array: [],
          Object: {},
          Function: async () => {},
          Uint8Array: new Uint8Array(2),
          ArrayBuffer: new ArrayBuffer(2),
          Float64Array: new Float64Array(2),
          Date: new Date(0),
          RegExp: /a/,
        }),
      );
      expect(Object.values(found)).toEqual(Array(14).fill(true));
      expect(hidden).toEqual([true, true]);
      expect(not).toEqual(Array(8).fill(false));
      expect(own).toEqual([true, true, false, true]);
      const given = { list: [1, { a: 'é' }], bytes: Buffer.from([0, 255]) };
      expect(
        await subject.run(
          ({ lab, copyForLab }, value) => [lab.isPlain(copyForLab(value)), lab.isPlain(value)],
          given,
        ),
      ).toEqual([true, false]);
      expect(
        await subject.run(
          async ({ lab }) => [
            await lab.call(async () => 'value'),
            await lab.call(() => {
              throw new RangeError('expected');
            }),
          ],
          undefined,
        ),
      ).toEqual(['value', 'expected']);
    });
  });

  it.each([
    ['without the token', `{"type":"emitted","value":"forged"}`],
    ['with another token', `{"type":"emitted","value":"forged","token":"${'0'.repeat(32)}"}`],
    ['that is not JSON', 'forged'],
  ])('fails if the submission writes a reply %s', async (_what, line) => {
    const program = await bundleProgram(
      `import { Socket } from 'node:net';
       export function forge() { new Socket({ fd: 1, readable: false, writable: true }).write(${JSON.stringify(`${line}\n`)}); }`,
      'forge',
    );
    await inScope(program, async ({ start }) => {
      const subject = await start();
      const forged = (async () => {
        await subject.run(({ lab }) => lab.forge());
        return subject.next('no value');
      })();
      const error = await forged.then(
        (value) => value,
        (thrown: unknown) => thrown,
      );
      expect(error).toBeInstanceOf(ProcessDied);
      expect(String(error)).toContain("wrote to the judge's pipe and was stopped");
    });
  });

  it('ends with the judge, even if the submission blocks every way to exit', async () => {
    const { runner, code, files } = await bundleProgram(
      `const node: any = process;
       node.on('exit', () => { for (;;); });
       for (const name of ['exit', 'reallyExit', 'emit', 'kill', '_kill', 'abort']) node[name] = () => 7;
       export const stay = () => new Promise(() => setInterval(() => {}, 1000));`,
      'stay',
    );
    const child = spawn(process.execPath, [runner], { stdio: ['pipe', 'pipe', 'inherit'] });
    try {
      const { encode } = createLineCodec(JSON.parse, (length) => Buffer.alloc(length));
      child.stdin.write(encode({ type: 'load', token: 't', code, files }));
      child.stdin.write(encode({ type: 'run', id: 1, code: '({ lab }) => { lab.stay(); }' }));
      await once(child.stdout, 'data');
      child.stdin.end(encode({ type: 'run', id: 2, code: '() => {}' }));
      expect(await once(child, 'exit', { signal: AbortSignal.timeout(60_000) })).toEqual([0, null]);
    } finally {
      child.kill('SIGKILL');
    }
  });

  it.each([
    ['sends itself SIGUSR1', ''],
    ['also removes the signal handler', `process.removeAllListeners('SIGUSR1');`],
  ])('can’t be debugged if the submission %s', async (_what, before) => {
    const program = await bundleProgram(
      `import { connect } from 'node:net';
       const node: any = Reflect.get(globalThis, 'process');
       export async function open(port: number) {
         node.debugPort = port;
         ${before.replace('process', 'node')}
         node.kill(node.pid, 'SIGUSR1');
         await new Promise((done) => setTimeout(done, 300));
         return new Promise((done) => {
           connect(port, '127.0.0.1').on('connect', () => done('open')).on('error', () => done('closed'));
         });
       }`,
      'open',
    );
    await inScope(program, async ({ start }) => {
      const subject = await start();
      const port = await freePort();
      const opened = await subject
        .run(({ lab }, at: number) => lab.open(at), port)
        .catch((error: unknown) => error);
      if (before === '') expect(opened).toBe('closed');
      else expect(opened).toBeInstanceOf(ProcessDied);
    });
  });
});

function freePort(): Promise<number> {
  return new Promise((resolve) => {
    const server = createServer().listen(0, '127.0.0.1', () => {
      const { port } = server.address() as AddressInfo;
      server.close(() => resolve(port));
    });
  });
}
