import { CPU_LIMIT_MS, formatStall } from '../load/stall.ts';
import type { Returns } from '../node/contract.ts';
import { waitPatiently } from '../system/machine-load.ts';
import { MachineError, ProcessDied, ProcessStalled, StudentError } from './errors.ts';
import { Notifier } from './notifier.ts';
import type { PingRounds } from './pauses.ts';
import type { RemoteError, Reply, Request } from './protocol.ts';
import { type ProcessListener, RunnerProcess } from './runner-process.ts';
import type { Scope } from './scope.ts';

export interface Program {
  /** The path of the built `runner.ts`. */
  readonly runner: string;
  /** The bundled submission. */
  readonly code: string;
  /** The student file of each export. */
  readonly files: Readonly<Record<string, string>>;
  readonly returns?: Returns | undefined;
  /** The command line of a jail, which goes before `node …`. */
  readonly launcher?: readonly string[] | undefined;
  /**
   * Idle processes that earlier checks have left behind, because starting Node takes longer than most checks. An earlier check can affect a
   * later one, so a failure counts only in new processes. Without a pool, each process is new.
   */
  readonly pool?: RunnerProcess[] | undefined;
  /** Set under a debugger. */
  readonly pings?: PingRounds | undefined;
}

/** What the code of a check gets in a student's process. */
export interface RunContext<S, State> {
  /** The exports of the submission. */
  readonly lab: S;
  /** Keeps values from one `run` to the next. */
  readonly state: State;
  /** Sends JSON or bytes to the check, which receives them in order with `next`. */
  emit(value: unknown): void;
  /** Returns a module that submissions may import. */
  require(name: string): unknown;
  /** Copies JSON or bytes, with the prototypes that the submission's own objects have. */
  copyForLab<T>(value: T): T;
}

const MAX_OUTPUT = 1024 * 1024;
/** How much output the report may show. */
const KEPT_OUTPUT = 16 * 1024;
const MAX_EMITTED = 100_000;
/** The longest wait for the reply to a simple request, in ms. The watchdog ends a process in a loop before that. */
const UNRESPONSIVE_MS = 40_000;
/** Starting Node takes much CPU time and runs no student code, so only a busy machine delays it. */
const START_TIMEOUTS = 4;

const RESOURCE_NAMES: ReadonlyMap<unknown, string> = new Map([
  ['Timeout', 'a timer'],
  ['TCPServerWrap', 'a server'],
  ['TCPSocketWrap', 'a connection'],
  ['ConnectWrap', 'a connection'],
  ['UDPWrap', 'a UDP socket'],
]);

interface PendingRequest {
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: Error) => void;
}

/**
 * A process that runs the student's code. When its scope is closed, it ends or is left to a later check. It also ends when the judge exits, or
 * when it prints too much.
 */
export class StudentProcess<S, State = Record<string, unknown>> implements ProcessListener {
  /** How reports call the process. */
  readonly name: string;
  /** The beginning of what it printed. */
  output = '';
  readonly #process: RunnerProcess;
  readonly #pool: RunnerProcess[] | undefined;
  readonly #scope: Scope;
  readonly #pending = new Map<number, PendingRequest>();
  readonly #emitted: unknown[] = [];
  readonly #replies = new Notifier();
  #isLoaded = false;
  /** Activity is an answer to the judge now, and no progress of the submission. */
  #isReporting = false;
  #requestCount = 0;
  #printed = 0;
  #crash: RemoteError | undefined;
  /** Whether the judge has killed the process, so that its end is no failure. */
  #isStopped = false;
  #isReleased = false;

  /** Starts the process or takes a used one. Call `ready` before using it. */
  constructor(scope: Scope, program: Program, name: string) {
    this.#scope = scope;
    this.name = name;
    this.#pool = program.pool;
    const used = program.pool?.pop();
    if (used !== undefined) scope.hasUsedProcess = true;
    this.#process = used ?? new RunnerProcess(program.runner, program.launcher, program.pings);
    this.#process.listener = this;
    void this.#process.exit.then((reason) => this.#handleExit(reason));
    scope.onClose((isReusable) => (isReusable ? this.#release() : this.kill()));
    scope.outputs.push(() => ({ beginning: this.output, printed: this.#printed }));
    scope.onTimeout(() => this.#diagnose());
    this.#process.load(program.code, program.files, program.returns);
  }

  get pid(): number | undefined {
    return this.#process.pid;
  }

  /** Waits until the submission is loaded. */
  async ready(): Promise<this> {
    await this.#scope.withTimeout(
      `${this.name} did not start`,
      this.#replies.until(() => this.#isLoaded),
      this.#scope.timeoutMs * START_TIMEOUTS,
    );
    return this;
  }

  /**
   * Runs `code` in the student's process and returns its result, which must be JSON or bytes. `code` is sent as source text: it can use
   * its two parameters, but no variable or import of its file. Throws a `StudentError` if it throws.
   */
  run<R, A = undefined>(
    code: (context: RunContext<S, State>, argument: A) => R | Promise<R>,
    argument?: A,
    problem = 'the call did not return',
  ): Promise<R> {
    return this.#scope.withTimeout(
      `${this.name}: ${problem}`,
      this.#request((id) => ({ type: 'run', id, code: code.toString(), argument })).finally(() =>
        this.#scope.wire.touch(),
      ) as Promise<R>,
    );
  }

  /** Waits until the process has handled all input that it has received so far. */
  async drainInput(): Promise<void> {
    await this.#scope.withTimeout(
      `${this.name} did not respond`,
      this.#request((id) => ({ type: 'drain', id })).finally(() => this.#scope.wire.touch()),
    );
  }

  /** The export of the submission that the check used last. */
  get used(): string | undefined {
    return this.#scope.lastExport;
  }

  /** Returns the next value that the process emits. `problem` describes a timeout. */
  async next(problem: string): Promise<unknown> {
    await this.#scope.withTimeout(
      `${this.name}: ${problem}`,
      this.#replies.until(() => this.#emitted.length > 0),
    );
    return this.#emitted.shift();
  }

  /** Waits until the student's code has closed all sockets, servers and timers. */
  async idle(problem: string): Promise<void> {
    let open: readonly unknown[] = [];
    const untilClosed = async () => {
      do {
        const reply = await this.#request((id) => ({ type: 'list-open', id }));
        open = Array.isArray(reply) ? reply : [];
        if (open.length > 0) await new Promise((resolve) => setTimeout(resolve, 5));
      } while (open.length > 0);
      this.#scope.wire.touch();
    };
    this.#scope.onTimeout(async () => {
      const names = new Set(open.map((kind) => RESOURCE_NAMES.get(kind) ?? kind));
      if (names.size === 0) return undefined;
      this.#isReporting = true;
      await this.#ask('report-open');
      this.#isReporting = false;
      return [...names].join(', ');
    });
    await this.#scope.withTimeout(`${this.name}: ${problem}`, untilClosed());
  }

  /** Kills the process and waits until it has ended. */
  async kill(): Promise<void> {
    this.#isStopped = true;
    await this.#process.kill();
  }

  /** Leaves the process to later checks if nothing of the submission is open in it. */
  async #release(): Promise<void> {
    if (this.#pool === undefined || this.#isStopped || this.#pending.size > 0) return this.kill();
    const reset = this.#ask('reset');
    this.#isReleased = true;
    if ((await reset) !== true) return this.kill();
    this.#process.listener = undefined;
    this.#pool.push(this.#process);
  }

  async #diagnose(): Promise<string | undefined> {
    if (this.#isStopped) return undefined;
    if ((await this.#ask('drain')) !== undefined) return undefined;
    this.#scope.wire.touch();
    return `${this.name} does not respond`;
  }

  /** Returns the reply to a simple request, `false` if the process ended, or `undefined` if it doesn't respond. */
  async #ask(type: 'drain' | 'reset' | 'report-open'): Promise<unknown> {
    let cancel = (): void => {};
    const timeout = new Promise<void>((resolve) => {
      cancel = waitPatiently(UNRESPONSIVE_MS, resolve);
    });
    const reply = this.#request((id) => ({ type, id })).catch(() => false);
    const first = await Promise.race([reply, timeout]);
    cancel();
    return first;
  }

  #request(create: (id: number) => Request): Promise<unknown> {
    // What is left of a check that has ended must not reach the next one.
    if (this.#isReleased) return Promise.reject(new ProcessDied(`${this.name} was stopped`));
    const id = ++this.#requestCount;
    return new Promise((resolve, reject) => {
      this.#pending.set(id, { resolve, reject });
      this.#process.send(create(id));
    });
  }

  onReply(reply: Reply): void {
    switch (reply.type) {
      case 'loaded':
        this.#isLoaded = true;
        this.#scope.wire.touch();
        break;
      case 'crashed':
        this.#crash = reply.error;
        break;
      case 'mismatch':
        this.#scope.mismatch = reply.mismatch;
        break;
      case 'activity':
        this.#scope.wire.add(this, reply.json);
        if (!this.#isReporting) this.#scope.wire.touch();
        break;
      case 'emitted':
        this.#scope.wire.touch();
        this.#emitted.push(reply.value);
        if (this.#emitted.length > MAX_EMITTED) this.onMisuse('sent too much data to the check');
        break;
      case 'returned':
      case 'threw': {
        this.#scope.lastExport = reply.lastExport ?? this.#scope.lastExport;
        const request = this.#pending.get(reply.id);
        this.#pending.delete(reply.id);
        if (reply.type === 'returned') request?.resolve(reply.value);
        else request?.reject(new StudentError(reply.error));
      }
    }
    this.#replies.notify();
  }

  onOutput(text: string): void {
    this.#printed += text.length;
    this.output += text.slice(0, KEPT_OUTPUT - this.output.length);
    if (this.#printed > MAX_OUTPUT) this.onMisuse(`printed more than ${MAX_OUTPUT / 1024} KiB`);
  }

  onMisuse(reason: string): void {
    if (this.#isStopped) return;
    void this.kill();
    this.#scope.fail(new ProcessDied(`${this.name} ${reason} and was stopped`));
  }

  #handleExit(reason: string): void {
    const error = this.#explainExit(reason);
    if (!this.#isStopped) this.#scope.fail(error);
    for (const { reject } of this.#pending.values()) reject(error);
    this.#pending.clear();
  }

  #explainExit(reason: string): Error {
    const { pid, stall } = this.#process;
    if (pid === undefined) return new MachineError(`${this.name} ${reason}. This is not caused by your code`);
    if (stall !== undefined)
      return new ProcessStalled(`${this.name} ${formatStall(CPU_LIMIT_MS)}`, stall.frames);
    const crash = this.#crash;
    const cause = crash === undefined ? reason : `crashed: ${crash.name}: ${crash.message}`;
    return new ProcessDied(`${this.name} ${cause}`, crash);
  }
}
