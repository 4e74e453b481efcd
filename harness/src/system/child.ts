import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';
import { parse as parsePath } from 'node:path';
import type { Readable } from 'node:stream';
import { cleanUpAtExit } from './interrupts.ts';
import { lineSplitter, RECORD_FD } from './json-lines.ts';
import { waitPatiently } from './machine-load.ts';
import { killTree } from './process-tree.ts';

/** The environment of a process that runs a submission. Windows can't start one without SystemRoot. */
export const BARE_ENV = { TZ: 'UTC', SystemRoot: process.env.SystemRoot };

const MAX_STDERR = 4000;
/** V8 reports this only on standard error, before a long stack. */
const OUT_OF_MEMORY = /heap out of memory|Allocation failed|Array buffer allocation failed/;
/** Why a process can't be started, by error code. */
const SHORTAGES: Readonly<Record<string, string>> = {
  EMFILE: 'this machine allows no more open files (EMFILE); raise the limit with `ulimit -n`',
  ENFILE: 'this machine has too many open files (ENFILE); close other programs',
  EAGAIN: 'this machine allows no more processes (EAGAIN); close other programs',
  ENOMEM: 'this machine is out of memory (ENOMEM); close other programs',
};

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
  /** If not, the machine is the cause, and never the submission. */
  readonly hasStarted: boolean;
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
  /** Undefined if it could not be started. */
  readonly #process: ChildProcess | undefined;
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
    const spawnOptions: SpawnOptions = {
      stdio: usesStdout
        ? ['pipe', 'pipe', stderr]
        : ['pipe', sharesOutput ? 'inherit' : 'ignore', stderr, 'pipe'],
      env,
      // The working directory of this process may be deleted, or closed to this user.
      cwd: parsePath(process.execPath).root,
      // Windows has no process groups, and ends the children of a process with it unless they are detached.
      detached: group === 'detached' || (group === 'own' && process.platform !== 'win32'),
      windowsHide: true,
    };
    const child = trySpawn(program, args, spawnOptions);
    if (child instanceof Promise) {
      this.#hasExited = true;
      this.ended = child.then(({ code = '', message }) =>
        this.#describeEnd(`could not be started: ${SHORTAGES[code] ?? message}`),
      );
      return;
    }
    this.#process = child;
    // A broken pipe or a failed kill means that the process has ended, which `close` reports.
    for (const emitter of [child, ...child.stdio]) emitter?.on('error', () => {});
    this.#readRecords(child.stdio.at(usesStdout ? 1 : RECORD_FD) as Readable);
    child.stderr?.setEncoding('utf8').on('data', (text: string) => {
      this.#isOutOfMemory ||= OUT_OF_MEMORY.test(this.#stderr + text);
      this.#stderr = (this.#stderr + text).slice(-MAX_STDERR);
      options.onStderr?.(text);
    });
    const cancelCleanup = group === 'own' ? cleanUpAtExit(() => this.stop()) : undefined;
    child.once('exit', () => {
      // A descendant that is still alive would keep the pipes open.
      this.#kill(child);
      this.#hasExited = true;
    });
    this.ended = new Promise((resolve) => {
      child.once('close', (exitCode, signal) => {
        this.guard(undefined);
        cancelCleanup?.();
        resolve(
          this.#describeEnd(signal ?? `exit code ${exitCode}`, exitCode ?? undefined, signal ?? undefined),
        );
      });
    });
  }

  get pid(): number | undefined {
    return this.#process?.pid;
  }

  /** Whether it can still be sent input. */
  get isListening(): boolean {
    return this.#process?.stdin?.writable === true;
  }

  send(record: unknown): void {
    this.write(`${JSON.stringify(record)}\n`);
  }

  write(text: string): void {
    if (this.isListening) this.#process?.stdin?.write(text);
  }

  endInput(): void {
    this.#process?.stdin?.end();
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
    if (this.#hasExited || this.#process?.pid === undefined) return;
    this.#options.beforeStop?.(this.#process.pid);
    this.#kill(this.#process);
  }

  #kill(child: ChildProcess): void {
    if (this.#options.group === 'shared') child.kill('SIGKILL');
    else killTree(child);
  }

  #describeEnd(exit: string, exitCode?: number, signal?: string): ChildEnd<Cause> {
    return {
      ending: this.#ending,
      hasStarted: this.#process !== undefined,
      exit,
      exitCode,
      signal,
      stderr: this.#stderr,
      isOutOfMemory: this.#isOutOfMemory,
    };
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

/** Returns a running process, or the error that prevented it. Node throws some of these errors, and emits others later. */
function trySpawn(
  program: string,
  args: readonly string[],
  options: SpawnOptions,
): ChildProcess | Promise<NodeJS.ErrnoException> {
  try {
    const child = spawn(program, args, options);
    return child.pid === undefined ? new Promise((resolve) => child.once('error', resolve)) : child;
  } catch (error) {
    return Promise.resolve(error as NodeJS.ErrnoException);
  }
}

function attempt(parse: (line: string) => unknown, line: string): unknown {
  try {
    return parse(line);
  } catch {
    return undefined;
  }
}
