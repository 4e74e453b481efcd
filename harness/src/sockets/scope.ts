import type { Mismatch } from '../node/contract.ts';
import { waitOnce } from '../system/machine-load.ts';
import { ConnectionClosed, WaitTimeout } from './errors.ts';
import { WireLog } from './wire/log.ts';

/** A connection may close this long before the death of its process is reported, in ms. */
const DEATH_REPORT_MS = 300;
/** A process that needs this long for a simple request is still working, or waiting for the processor, in ms. */
const SLOW_REPLY_MS = 200;
const MAX_EXTENSIONS = 3;
const MAX_LOG_LINES = 100;

/** The beginning of what a process printed, and the number of characters in all. */
export interface ProcessOutput {
  readonly beginning: string;
  readonly printed: number;
}

/**
 * Owns everything that a check opens: processes, proxies and sockets. A wait ends when its promise settles, when a process of the
 * check dies, or at the timeout.
 */
export class Scope {
  /** The limit of each wait, in ms. It only has to stop waits that would never end: correct code needs a small part of it. */
  readonly timeoutMs: number;
  /** What happened so far, for the student. */
  readonly log: string[] = [];
  /** The export that the check used last. Failures without a place of their own point to it. */
  lastExport: string | undefined;
  /** The latest one that a process has reported. */
  mismatch: Mismatch | undefined;
  /** What the check is about, such as `RpcClient.call`. It takes precedence over `lastExport`. */
  about: string | undefined;
  /** Whether the check runs in a process that an earlier check has used. */
  hasUsedProcess = false;
  /** Shared with the parent, whose processes take part in the run. */
  readonly wire: WireLog;
  readonly outputs: (() => ProcessOutput)[] = [];
  readonly #cleanups: ((isReusable: boolean) => unknown)[] = [];
  readonly #diagnoses: (() => Promise<string | undefined>)[] = [];
  readonly #failure: Promise<never>;
  #reject: (error: Error) => void = () => {};
  #isClosed = false;

  /** If `parent` fails, this scope fails too. Closing this scope leaves `parent` open. */
  constructor(timeoutMs: number, parent?: Scope) {
    this.timeoutMs = timeoutMs;
    this.wire = parent?.wire ?? new WireLog();
    this.#failure = new Promise((_resolve, reject) => {
      this.#reject = reject;
    });
    // A check that never waits doesn't see the failure.
    this.#failure.catch(() => {});
    if (parent !== undefined) {
      parent.#failure.catch((error: Error) => this.fail(error));
      this.onTimeout(() => parent.diagnose());
    }
  }

  addToLog(line: string): void {
    if (this.log.length < MAX_LOG_LINES) this.log.push(line);
    else if (this.log.length === MAX_LOG_LINES) this.log.push('…');
  }

  /** Makes the current wait and all later ones fail with `error`. */
  fail(error: Error): void {
    if (!this.#isClosed) this.#reject(error);
  }

  /** Calls `cleanup` when the scope is closed. The last one is called first. */
  onClose(cleanup: (isReusable: boolean) => unknown): void {
    this.#cleanups.push(cleanup);
  }

  /** Calls `diagnose` after a timeout. It returns a likely cause, if it finds one. */
  onTimeout(diagnose: () => Promise<string | undefined>): void {
    this.#diagnoses.push(diagnose);
  }

  /** Waits for `promise`. `problem` describes a timeout: "no reply" becomes "no reply within 5 s". */
  async withTimeout<T>(problem: string, promise: Promise<T>, timeoutMs = this.timeoutMs): Promise<T> {
    for (let extensions = 0; ; extensions++) {
      const inTime = await this.#wait(promise, timeoutMs);
      if (inTime !== undefined) return inTime.value;
      const askedAt = performance.now();
      const cause = await this.diagnose();
      const wasDelayed = cause === undefined && performance.now() - askedAt > SLOW_REPLY_MS;
      if (wasDelayed && extensions < MAX_EXTENSIONS) continue;
      throw new WaitTimeout(
        `${problem} within ${timeoutMs / 1000} s${cause === undefined ? '' : `: ${cause}`}`,
      );
    }
  }

  /** Returns undefined at the timeout. */
  async #wait<T>(promise: Promise<T>, timeoutMs: number): Promise<{ readonly value: T } | undefined> {
    let cancel = (): void => {};
    const timeout = new Promise<undefined>((resolve) => {
      cancel = waitOnce(timeoutMs, () => resolve(undefined));
    });
    try {
      return await Promise.race([promise.then((value) => ({ value })), this.#failure, timeout]);
    } catch (error) {
      throw await this.findCause(error);
    } finally {
      cancel();
    }
  }

  /** If a connection closed because a process died, returns the death of the process. Returns any other error unchanged. */
  async findCause(error: unknown): Promise<unknown> {
    if (!(error instanceof ConnectionClosed)) return error;
    let cancel = (): void => {};
    const timeout = new Promise<unknown>((resolve) => {
      cancel = waitOnce(DEATH_REPORT_MS, () => resolve(error));
    });
    const cause = await Promise.race([this.#failure.catch((failure: unknown) => failure), timeout]);
    cancel();
    return cause;
  }

  /** Returns a likely cause of a timeout. Throws if a process dies meanwhile, as it does in an endless loop. */
  async diagnose(): Promise<string | undefined> {
    const causes = await Promise.race([
      this.#failure,
      Promise.all(this.#diagnoses.map((diagnose) => diagnose())),
    ]);
    return causes.find((cause) => cause !== undefined);
  }

  /** Closes everything that was opened, the last first. Never throws. With `isReusable`, later checks can use its processes. */
  async close(isReusable = false): Promise<void> {
    this.#isClosed = true;
    for (const cleanup of this.#cleanups.reverse()) {
      try {
        await cleanup(isReusable);
      } catch {
        // The check has already closed it.
      }
    }
    this.#cleanups.length = 0;
    this.#diagnoses.length = 0;
  }
}
