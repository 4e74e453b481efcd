/**
 * What the core needs of the place where it runs, which is Node or a page. Each interface lists the exports of one module, such as
 * `#host/values`. The field `imports` of harness/package.json finds that module in `node/` or, in a bundle for browsers, in `page/`.
 */
import type { build, stop } from 'esbuild';
import type { ts } from 'ts-morph';

/** `#host/values`: questions about values that a submission has made. */
export interface Values {
  /** As `util.types`. In Node, these tests run no code of the submission, and it can't deceive them. */
  readonly types: {
    isProxy(value: unknown): boolean;
    isMap(value: unknown): value is Map<unknown, unknown>;
    isSet(value: unknown): value is Set<unknown>;
    isPromise(value: unknown): value is Promise<unknown>;
    isNativeError(value: unknown): value is Error;
    isTypedArray(value: unknown): value is NodeJS.TypedArray;
  };
  /** As `new Proxy`. A page recognizes only the proxies that this has created. */
  createProxy<T extends object>(target: T, handler: ProxyHandler<T>): T;
  isDeepStrictEqual(a: unknown, b: unknown): boolean;
}

/** `#host/hash`: SHA-256 of a text in UTF-8. */
export interface Hash {
  /** Returns hexadecimal digits. */
  sha256(text: string): string;
  /** Returns one character for each byte. */
  sha256Binary(text: string): string;
}

/** `#host/scripts`: evaluates code. */
export interface Scripts {
  /** Returns the value of a script in the global scope. Stack traces call it `filename`. */
  runScript(code: string, filename: string): unknown;
  /** The globals of the language, `console` and `WebAssembly`, but none of the host. */
  languageGlobals(): readonly string[];
}

/** `#host/turns`: the event loop. */
export interface Turns {
  /** Resolves after all promise callbacks that are due. */
  nextTurn(): Promise<void>;
  /** Calls `start`, waits for all promise callbacks that it causes, and returns the rejections that nothing handled. */
  untilIdle(start: () => void): Promise<readonly unknown[]>;
}

/** `#host/progress`: the limit on the time that a submission may compute without progress. */
export interface Progress {
  /** Renews the limit. Each call has another mark, or 0, which suspends it. */
  setMark(mark: number): void;
  setInSubmission(isInside: boolean): void;
  /** Whether the time since the current mark has run out. */
  hasExpired(mark: number): boolean;
}

/** `#host/bundler`: compiles submissions. */
export interface Bundler {
  readonly build: typeof build;
  readonly stop: typeof stop;
  /** The JavaScript of `harness/student`. */
  studentModule(): string;
  /** The address under which a debugger knows a student's file. */
  sourceUrl(folder: string, path: string): string;
}

/** `#host/parser`: reads TypeScript. */
export interface Parser {
  /** The compiler in ts-morph, because the native compiler has no API. */
  loadParser(): typeof ts;
}

/** `#host/judges`: starts judges. */
export interface Judges {
  startJudge(options: JudgeStart): JudgeChannel;
  /** How many judges can compute at the same time. */
  coreCount(): number;
}

export interface JudgeStart {
  /** The path of the judge's program, or the address of its worker. */
  readonly program: string;
  readonly heapMiB: number;
  /** Inspector address for debugging. There are no time limits then. */
  readonly inspect?: string;
}

/** The supervisor's connection to one judge, which is a child process or a worker. */
export interface JudgeChannel {
  /** Gets each record, which is not validated yet. */
  onRecord: (record: unknown) => void;
  /** Resolves after the last record. */
  readonly ended: Promise<JudgeEnd>;
  /** Whether it can still be sent input. */
  readonly isListening: boolean;
  sendJob(job: object): void;
  /** Adds a check to the current job. `undefined` says that the job has no more. */
  sendId(id: string | undefined): void;
  endInput(): void;
  /** From now on, stops it as `silent` if it writes nothing for `ms`. `undefined` ends the guard. */
  guard(ms: number | undefined): void;
  stopOn(signal: AbortSignal | undefined): void;
  stop(): void;
}

export interface JudgeEnd {
  readonly ending: 'itself' | 'silent' | 'flood' | 'stopped';
  /** If not, the machine is the cause, and never the submission. */
  readonly hasStarted: boolean;
  /** How it ended, or why it didn't start. For messages only. */
  readonly exit: string;
  /** The end of its error output. */
  readonly stderr: string;
  readonly isOutOfMemory: boolean;
}
