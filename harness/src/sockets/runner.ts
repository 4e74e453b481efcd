/**
 * The program that runs in a student's process. It loads the bundled submission and handles the judge's requests, which arrive on
 * stdin and are answered on stdout. The output of student code goes to stderr.
 */

import { writeSync } from 'node:fs';
import { createRequire } from 'node:module';
import { Readable, Writable } from 'node:stream';
import { types } from 'node:util';
import vm from 'node:vm';
import { startWatchdog } from '../host/node/watchdog.ts';
import { ALLOWED_MODULES } from '../load/allowed-modules.ts';
import { SUBMISSION_URL } from '../load/stack.ts';
import { CPU_LIMIT_MS } from '../load/stall.ts';
import { createContract } from '../node/contract.ts';
import { markProgress, setInSubmission } from '../node/progress.ts';
import { createCheckRealm } from './check-realm.ts';
import { createLineCodec } from './line-codec.ts';
import { DEBUGGED_FLAG, holdTimersDuringPauses } from './pauses.ts';
import { createRequestHandler, type Platform, type RequestHandler } from './request-handler.ts';
import { installTap } from './wire/tap.ts';

const STDOUT = 1;
const STDERR = 2;
const PROGRESS_INTERVAL_MS = 100;
const ownRequire = createRequire(__filename);
const reallyExit = Reflect.get(process, 'reallyExit').bind(process) as (code: number) => never;

/** Properties of `process` that start programs, load code, or expose the pipes to the judge. */
const HIDDEN_PROPERTIES = [
  'binding',
  '_linkedBinding',
  'dlopen',
  'getBuiltinModule',
  'mainModule',
  '_getActiveHandles',
  '_getActiveRequests',
  '_debugProcess',
  '_debugEnd',
];

/** Receives the output of student code. Synchronous writes keep unread output out of memory. */
const output = new Writable({
  decodeStrings: true,
  write(bytes: Buffer, _encoding, done) {
    try {
      for (let at = 0; at < bytes.length; ) at += writeSync(STDERR, bytes, at);
    } catch {
      // The judge has closed the pipe, and this process is about to exit.
    }
    done();
  },
});

const isDebugged = process.argv.includes(DEBUGGED_FLAG);
const onPing = isDebugged ? holdTimersDuringPauses() : undefined;
const evaluateInCheckRealm = createCheckRealm();
const createHandler = evaluateInCheckRealm(createRequestHandler.toString()) as typeof createRequestHandler;
const { receive, reportCrash, reportActivity } = createHandler(createPlatform());
void watchEventLoop().then(() => {
  readRequests(receive);
  restrictProcess();
});
process.on('uncaughtExceptionMonitor', (error) => {
  reportCrash(error);
  // Node would print a line of the bundle and its stack, as if the student had.
  if (process.listenerCount('uncaughtException') === 0) reallyExit(1);
});

/** Here, progress is a turn of the event loop. */
function watchEventLoop(): Promise<void> {
  if (isDebugged) return Promise.resolve();
  setInSubmission(true);
  markProgress();
  setInterval(markProgress, PROGRESS_INTERVAL_MS).unref();
  return startWatchdog({ fd: STDOUT, maxCpuMs: CPU_LIMIT_MS });
}

/** These functions are used after the submission was loaded. They must work whatever it has changed in its realm. */
function createPlatform(): Platform {
  const write = writeSync;
  const nextTurn = setImmediate;
  const { isNativeError } = types;
  const createCodec = evaluateInCheckRealm(createLineCodec.toString()) as typeof createLineCodec;
  const newBuffer = bufferAllocator();
  return {
    codec: createCodec(evaluateInCheckRealm('JSON.parse') as typeof JSON.parse, newBuffer),
    labCodec: createCodec(JSON.parse, newBuffer),
    compile: evaluateInCheckRealm,
    createContract: evaluateInCheckRealm(createContract.toString()) as typeof createContract,
    load: (code) => vm.runInThisContext(code, { filename: SUBMISSION_URL })(restrictedRequire()),
    require: restrictedRequire(),
    isError: (thrown) => isNativeError(thrown),
    // A string: for bytes, Node would read properties that the submission can replace.
    write: (text) => write(STDOUT, text),
    // Input that arrives before the first turn is handled before the second.
    afterInput: (callback) => {
      onPing?.();
      nextTurn(() => nextTurn(callback));
    },
    activeResources: process.getActiveResourcesInfo.bind(process),
    // Private: the public function above returns only names, and the sockets must be closed before the next run.
    activeHandles: Reflect.get(process, '_getActiveHandles').bind(process) as () => readonly object[],
    input: process.stdin,
    tap: installTap((json) => reportActivity(json)),
    // Private: `process.exit` and `process.kill` call functions that the submission can replace, and `process.abort` dumps core.
    exit: () => reallyExit(0),
  };
}

/** Allocates Buffers without calling methods that the submission could replace. */
function bufferAllocator(): (length: number) => Uint8Array {
  const { setPrototypeOf } = Object;
  const { prototype } = Buffer;
  const Bytes = Uint8Array;
  return (length) => setPrototypeOf(new Bytes(length), prototype);
}

function restrictedRequire(): (name: string) => unknown {
  const has = Function.prototype.call.bind(Set.prototype.has) as (
    set: ReadonlySet<string>,
    name: string,
  ) => boolean;
  return (name) => {
    if (!has(ALLOWED_MODULES, name)) throw new Error(`${name} can't be loaded here`);
    return ownRequire(name);
  };
}

/**
 * Reads from the pipe handle itself, because the submission could replace the methods of a stream. This is undocumented, but the same
 * from Node 12 to 24: `onread` receives the bytes, and `undefined` at the end. No public way is safe: even with its `onread` option,
 * a socket calls methods of its prototype, and `fs.readSync` would block the submission's event loop.
 */
function readRequests(receive: RequestHandler['receive']): void {
  const pipe = Reflect.get(process.stdin, '_handle') as PipeHandle;
  pipe.onread = receive;
  pipe.readStart();
}

interface PipeHandle {
  onread: (bytes: ArrayBuffer | undefined) => void;
  readStart(): void;
}

/**
 * Redirects the output of student code, and hides functions that start programs or load code. This catches mistakes; attacks are
 * stopped by the jail around the process.
 */
function restrictProcess(): void {
  const hide = (name: string, value: unknown) =>
    Object.defineProperty(process, name, { value, configurable: true, enumerable: false });
  hide('stdout', output);
  hide('stderr', output);
  hide('stdin', Readable.from([]));
  for (const name of HIDDEN_PROPERTIES) hide(name, undefined);
  // By default, Node opens its debugger at this signal, which would give access to everything.
  process.on('SIGUSR1', () => {});
}
