import type { Contract, createContract } from '../node/contract.ts';
import type { LineCodec } from './line-codec.ts';
import type { RemoteError, Reply, Request, SignedReply } from './protocol.ts';
import type { Tap } from './wire/tap.ts';

/** What the request handler uses from outside its realm. The submission can't change the behavior of these functions. */
export interface Platform {
  readonly codec: LineCodec;
  /** Creates objects of the submission's realm. */
  readonly labCodec: LineCodec;
  /** Evaluates the source of a function in this realm. */
  compile(code: string): unknown;
  /** Belongs to this realm. */
  readonly createContract: typeof createContract;
  /** Evaluates a bundled submission. Returns a function for each file, which runs the file on its first call and returns its exports. */
  load(code: string): Readonly<Record<string, () => Readonly<Record<string, unknown>>>>;
  /** Returns a module that submissions may import. */
  require(name: string): unknown;
  isError(thrown: unknown): thrown is Error;
  /** Writes ASCII to the judge and returns how many characters were written. */
  write(text: string): number;
  /** Calls back when the input received so far has been handled. */
  afterInput(callback: () => void): void;
  /** The kinds of resources that keep the process alive. */
  activeResources(): readonly string[];
  /** The sockets and servers that are open, and the judge's pipe. */
  activeHandles(): readonly object[];
  /** The submission can make it report anything, but not throw. */
  readonly tap: Tap;
  /** The judge's pipe. */
  readonly input: object;
  /** Exits at once, without any handler of the submission. */
  exit(): never;
}

export interface RequestHandler {
  /** Takes input from the judge, or `undefined` at its end. */
  receive(bytes: ArrayBuffer | undefined): void;
  reportCrash(error: unknown): void;
  reportActivity(json: unknown): void;
}

/**
 * Handles requests of the judge. Its source text runs in the realm of checks, which the submission can't change. In the
 * submission's own realm, even Node's functions use methods that the submission could replace to read or forge replies.
 * So this function uses only `platform` and the language.
 */
export function createRequestHandler(platform: Platform): RequestHandler {
  // `platform` itself belongs to the submission's realm: read it once, before the submission runs.
  const { codec, labCodec, compile, load, require, isError, write, afterInput, exit } = platform;
  const { activeResources, activeHandles, input, createContract } = platform;
  const { restart, reportOpen } = platform.tap;
  const NEWLINE = 10;
  /** Bytes that are decoded at once: each is an argument of one call. */
  const CHUNK_BYTES = 4096;
  const MAX_TEXT = 10_000;
  let loaders: ReturnType<Platform['load']> = {};
  let files: Readonly<Record<string, string>> = {};
  let contract: Contract;
  let lastExport: string | undefined;
  /** The export that each error is about. */
  const missingExports = new Map<unknown, string>();
  let token = '';
  /** A check that loads a module may have changed it. */
  let hasRequired = false;
  let partialLine = '';

  /** The exports of the submission. A file runs when one of its exports is first used, so an error in it fails only the checks that use it. */
  const lab = new Proxy(Object.freeze(Object.create(null)), {
    get(_target, name) {
      if (typeof name !== 'string') return undefined;
      const file = Object.hasOwn(files, name) ? files[name] : undefined;
      lastExport = name;
      const value = file === undefined ? undefined : loaders[file]?.()[name];
      if (value !== undefined) return contract.watched(name, value);
      const error = new Error(
        `${file} does not export ${name}: write \`export\` before its declaration, and keep its name`,
      );
      missingExports.set(error, name);
      throw error;
    },
  });

  /** See `RunContext`. */
  const createContext = () =>
    Object.freeze({
      __proto__: null,
      lab,
      state: {},
      emit: (value: unknown) => reply({ type: 'emitted', value }),
      require: (name: string) => {
        hasRequired = true;
        return require(name);
      },
      copyForLab: (value: unknown) => labCodec.decode(labCodec.encode(value)),
    });
  let context = createContext();

  function handle(request: Request): void {
    switch (request.type) {
      case 'load':
        token = request.token ?? token;
        files = request.files;
        contract = createContract(request.returns, (mismatch) => reply({ type: 'mismatch', mismatch }));
        lastExport = undefined;
        context = createContext();
        restart();
        loaders = load(request.code);
        reply({ type: 'loaded' });
        break;
      case 'run':
        void run(request.id, request.code, request.argument);
        break;
      case 'drain':
        afterInput(() => reply({ type: 'returned', id: request.id, value: true }));
        break;
      case 'list-open':
        reply({ type: 'returned', id: request.id, value: listOpen() });
        break;
      case 'report-open':
        reportOpen();
        reply({ type: 'returned', id: request.id, value: true });
        break;
      case 'reset': {
        const areClosed = closeHandles();
        afterInput(() => {
          const value = areClosed && !hasRequired && listOpen().length === 0;
          reply({ type: 'returned', id: request.id, value });
        });
        break;
      }
    }
  }

  /** Closes the sockets and servers of the student's code. Returns whether that was possible. */
  function closeHandles(): boolean {
    const all = activeHandles();
    try {
      for (let i = 0; i < all.length; i++) {
        const one = all[i] as { readonly destroy?: () => void; readonly close: () => void };
        if (one !== input) Reflect.apply(one.destroy ?? one.close, one, []);
      }
      return true;
    } catch {
      return false;
    }
  }

  /** The sockets, servers and timers of the student's code. */
  function listOpen(): string[] {
    const open: string[] = [];
    const all = activeResources();
    // An array of the submission's realm: its methods can't be trusted.
    for (let i = 0; i < all.length; i++) {
      const name = all[i];
      if (name !== undefined && name !== 'PipeWrap' && name !== 'Immediate') open.push(name);
    }
    return open;
  }

  async function run(id: number, code: string, argument: unknown): Promise<void> {
    try {
      const body = compile(code) as (...args: unknown[]) => unknown;
      const value: unknown = await body(context, argument);
      reply({ type: 'returned', id, value, ...(lastExport === undefined ? {} : { lastExport }) });
    } catch (error) {
      reply({
        type: 'threw',
        id,
        error: describeError(error),
        ...(lastExport === undefined ? {} : { lastExport }),
      });
    }
  }

  /** Never throws, whatever was thrown. */
  function describeError(thrown: unknown): RemoteError {
    try {
      if (!isError(thrown)) {
        return {
          name: 'Error',
          message: `threw ${JSON.stringify(thrown)}, which is not an Error`,
          stack: '',
        };
      }
      const text = (value: unknown) => (typeof value === 'string' ? value.slice(0, MAX_TEXT) : '');
      const code = Object.getOwnPropertyDescriptor(thrown, 'code')?.value;
      const missing = missingExports.get(thrown);
      return {
        name: text(thrown.name),
        message: text(thrown.message),
        stack: text(thrown.stack),
        ...(typeof code === 'string' && { code: text(code) }),
        ...(missing === undefined ? {} : { missing }),
      };
    } catch {
      return { name: 'Error', message: 'threw an error that throws when it is read', stack: '' };
    }
  }

  function reply(message: Reply): void {
    const signed: SignedReply = { ...message, token };
    let line = codec.encode(signed);
    try {
      while (line.length > 0) line = line.slice(write(line));
    } catch {
      // The judge has exited, or the submission closed the pipe. Another line must not follow half a line.
      exit();
    }
  }

  function decodeAscii(bytes: Uint8Array, start: number, end: number): string {
    let text = '';
    for (let at = start; at < end; at += CHUNK_BYTES) {
      const chunk = bytes.subarray(at, Math.min(at + CHUNK_BYTES, end));
      text += Reflect.apply(String.fromCharCode, undefined, chunk);
    }
    return text;
  }

  return {
    receive: (buffer) => {
      if (buffer === undefined) return exit();
      const bytes = new Uint8Array(buffer);
      let start = 0;
      for (let at = bytes.indexOf(NEWLINE); at >= 0; at = bytes.indexOf(NEWLINE, start)) {
        const line = partialLine + decodeAscii(bytes, start, at);
        partialLine = '';
        start = at + 1;
        handle(codec.decode(line) as Request);
      }
      partialLine += decodeAscii(bytes, start, bytes.length);
    },
    reportActivity: (json) => {
      if (token !== '' && typeof json === 'string') reply({ type: 'activity', json });
    },
    reportCrash: (error) => reply({ type: 'crashed', error: describeError(error) }),
  };
}
