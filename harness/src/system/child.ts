import { parse as parsePath } from 'node:path';
import type { Readable } from 'node:stream';
import { execa, type Options, type ResultPromise } from 'execa';
import { cleanUpAtExit } from './interrupts.ts';
import { lineSplitter, RECORD_FD } from './json-lines.ts';
import { waitPatiently } from './machine-load.ts';
import { killTree } from './process-tree.ts';

/** The environment of a process that runs a submission. Windows can't start one without SystemRoot. */
export const BARE_ENV = { TZ: 'UTC', SystemRoot: process.env.SystemRoot };

const MAX_STDERR = 4000;
/** V8 reports this only on standard error, before a long stack. */
const OUT_OF_MEMORY = /heap out of memory|Allocation failed|Array buffer allocation failed/;

export interface ChildOptions {
  readonly env: Readonly<Record<string, string | undefined>>;
  /** It writes its records to standard output, instead of `RECORD_FD`. */
  readonly usesStdout?: boolean;
  /**
   * Its process group. `own`, the default, is killed when the child or this process ends. `shared` is the group of this process, and
   * `detached` is one that Ctrl+C doesn't reach. In these two, the child must exit when its input ends.
   */
  readonly group?: 'own' | 'shared' | 'detached';
  /** It prints to the terminal of this process. */
  readonly sharesOutput?: boolean;
  readonly onStderr?: (text: string) => void;
  /** It is stopped as a `flood` if all its records, or a single one, have more characters. */
  readonly maxOutput?: number;
  readonly maxLine?: number;
  /** Parses a line, instead of `JSON.parse`. */
  readonly parse?: (line: string) => unknown;
  /** Called before it is stopped, while its descendants can still be found. */
  readonly beforeStop?: (pid: number) => void;
}

/** How a process ended. `Cause`: the caller's own reasons to stop it. */
export interface ChildEnd<Cause extends string = never> {
  /** `silent` says nothing about the submission: the machine may be the cause. */
  readonly ending: 'itself' | 'silent' | 'flood' | 'stopped' | Cause;
  /** The exit code, the signal, or why it didn't start. For messages only. */
  readonly exit: string;
  readonly exitCode: number | undefined;
  readonly signal: string | undefined;
  /** The end of its standard error. */
  readonly stderr: string;
  readonly isOutOfMemory: boolean;
}

/** A process that reads and writes JSON lines. */
export class Child<Cause extends string = never> {
  /** Gets each record, and `undefined` for a line that isn't JSON. */
  onRecord: (record: unknown) => void = () => {};
  /** Resolves after the last record. */
  readonly ended: Promise<ChildEnd<Cause>>;
  readonly #process: ResultPromise;
  readonly #options: ChildOptions;
  #ending: ChildEnd<Cause>['ending'] = 'itself';
  #hasExited = false;
  #stderr = '';
  #isOutOfMemory = false;
  #maxSilenceMs: number | undefined;
  #cancelGuard = (): void => {};

  constructor([program = '', ...args]: readonly string[], options: ChildOptions) {
    const { env, usesStdout, group = 'own', sharesOutput } = options;
    this.#options = options;
    const stderr = sharesOutput ? 'inherit' : 'pipe';
    const execaOptions: Options = {
      stdio: usesStdout
        ? ['pipe', 'pipe', stderr]
        : ['pipe', sharesOutput ? 'inherit' : 'ignore', stderr, 'pipe'],
      env,
      extendEnv: false,
      // The working directory of this process may be deleted, or closed to this user.
      cwd: parsePath(process.execPath).root,
      // Windows has no process groups, and ends the children of a process with it unless they are detached.
      detached: group === 'detached' || (group === 'own' && process.platform !== 'win32'),
      cleanup: false,
      buffer: false,
      reject: false,
    };
    this.#process = execa(program, args, execaOptions);
    this.#readRecords(this.#process.stdio.at(usesStdout ? 1 : RECORD_FD) as Readable);
    this.#process.stdin?.on('error', () => {});
    this.#process.stderr?.setEncoding('utf8').on('data', (text: string) => {
      this.#isOutOfMemory ||= OUT_OF_MEMORY.test(this.#stderr + text);
      this.#stderr = (this.#stderr + text).slice(-MAX_STDERR);
      options.onStderr?.(text);
    });
    const cancelCleanup = group === 'own' ? cleanUpAtExit(() => this.stop()) : undefined;
    this.#process.once('exit', () => {
      // A descendant that is still alive would keep the pipes open.
      this.#kill();
      this.#hasExited = true;
    });
    this.ended = this.#process.then(({ signal, exitCode, originalMessage }) => {
      this.#hasExited = true;
      this.guard(undefined);
      cancelCleanup?.();
      const exit =
        exitCode === undefined ? `could not be started: ${originalMessage}` : `exit code ${exitCode}`;
      return {
        ending: this.#ending,
        exit: signal ?? exit,
        exitCode,
        signal,
        stderr: this.#stderr,
        isOutOfMemory: this.#isOutOfMemory,
      };
    });
  }

  get pid(): number | undefined {
    return this.#process.pid;
  }

  /** Whether it can still be sent input. */
  get isListening(): boolean {
    return this.#process.stdin?.writable === true;
  }

  send(record: unknown): void {
    this.write(`${JSON.stringify(record)}\n`);
  }

  write(text: string): void {
    if (this.isListening) this.#process.stdin?.write(text);
  }

  endInput(): void {
    this.#process.stdin?.end();
  }

  /** From now on, stops it as `silent` if it writes nothing for `ms`, or for longer on a busy machine. `undefined` ends the guard. */
  guard(ms: number | undefined): void {
    this.#maxSilenceMs = ms;
    this.#cancelGuard();
    if (ms !== undefined && !this.#hasExited)
      this.#cancelGuard = waitPatiently(ms, () => this.stop('silent'));
  }

  /** Stops it when `signal` is aborted. */
  stopOn(signal: AbortSignal | undefined): void {
    const stop = (): void => this.stop();
    if (signal?.aborted) stop();
    signal?.addEventListener('abort', stop);
    void this.ended.then(() => signal?.removeEventListener('abort', stop));
  }

  /** Kills it. The first cause counts. */
  stop(cause: Exclude<ChildEnd<Cause>['ending'], 'itself'> = 'stopped'): void {
    if (this.#ending !== 'itself') return;
    this.#ending = cause;
    // The id of a process that has exited may be another's by now.
    if (this.#hasExited || this.pid === undefined) return;
    this.#options.beforeStop?.(this.pid);
    this.#kill();
  }

  #kill(): void {
    if (this.#options.group === 'shared') this.#process.kill('SIGKILL');
    else killTree(this.#process);
  }

  #readRecords(records: Readable): void {
    const { maxOutput = Infinity, maxLine = Infinity, parse = JSON.parse } = this.#options;
    const split = lineSplitter((line) => this.onRecord(attempt(parse, line)));
    let length = 0;
    records.setEncoding('utf8').on('data', (text: string) => {
      this.guard(this.#maxSilenceMs);
      length += text.length;
      if (length > maxOutput || split(text) > maxLine) this.stop('flood');
    });
  }
}

function attempt(parse: (line: string) => unknown, line: string): unknown {
  try {
    return parse(line);
  } catch {
    return undefined;
  }
}
