/** Starts judges as workers, and ends those that hang. `programs/judge-worker.ts` is the other side. */
/// <reference lib="dom" />
import type { Stall } from '../../load/stall.ts';
import type { JudgeChannel, JudgeEnd, Judges } from '../contract.ts';
import type { FromJudge, ToJudge } from './messages.ts';

/** A page can't measure processor time. It allows this many times as much on the clock, because the device may be busy. */
const MAX_SLOWDOWN = 5;
const TICKS_PER_WAIT = 10;
/** After an update of the site, the program is gone, and only a reload helps. */
const NOT_DOWNLOADED = 'could not be downloaded: check your connection, or reload the page';

/** A check that fails needs a judge to find the failure, one to shrink it, and one to record it. */
export const SPARE_COUNT = 3;
/** Spare workers load once no judge has run for so long, because they would take a core from it. */
export const IDLE_MS = 500;

/** Workers that load their program, and have had no job. */
let spares: JudgeWorker[] = [];
let runningCount = 0;
let refill: ReturnType<typeof setTimeout> | undefined;

export const coreCount: Judges['coreCount'] = () => navigator.hardwareConcurrency;

export const startJudge: Judges['startJudge'] = ({ program }) => {
  prepareJudges(program, 0);
  const judge = spares.shift() ?? new JudgeWorker(program);
  clearTimeout(refill);
  runningCount++;
  void judge.ended.then(() => {
    if (--runningCount === 0) refill = setTimeout(() => prepareJudges(program, SPARE_COUNT), IDLE_MS);
  });
  return judge;
};

/** Loads the workers for the next `count` calls of `startJudge`, and drops spare ones that are of no use. */
export function prepareJudges(program: string, count: number): void {
  for (const spare of spares) if (spare.program !== program) spare.stop();
  spares = spares.filter(({ isListening }) => isListening);
  while (spares.length < count) spares.push(new JudgeWorker(program));
}

class JudgeWorker implements JudgeChannel {
  onRecord: (record: unknown) => void = () => {};
  isListening = true;
  readonly ended: Promise<JudgeEnd>;
  readonly program: string;
  readonly #worker: Worker;
  readonly #guard = new Silence(() => this.#end({ ending: 'silent' }));
  readonly #watchdog = new Silence(() => this.#reportStall());
  #maxStallMs: number | undefined;
  #resolveEnd: ((end: JudgeEnd) => void) | undefined;

  constructor(program: string) {
    this.program = program;
    this.ended = new Promise((resolve) => {
      this.#resolveEnd = resolve;
    });
    this.#worker = new Worker(program, { type: 'module' });
    this.#worker.onmessage = ({ data }: MessageEvent<FromJudge>) => this.#receive(data);
    this.#worker.onerror = (event) => {
      // Otherwise, it would count as an error of this worker too.
      event.preventDefault();
      // A failed download has no message.
      if (event.message) this.#crash(event.message);
      else this.#end({ hasStarted: false, exit: NOT_DOWNLOADED });
    };
  }

  sendJob(job: object): void {
    this.#send({ type: 'job', json: JSON.stringify(job) });
    this.#watchdog.limit(this.#maxStallMs);
  }

  sendId(id: string | undefined): void {
    this.#send({ type: 'check', id });
  }

  endInput(): void {
    this.#send({ type: 'end' });
    this.isListening = false;
  }

  guard(ms: number | undefined): void {
    this.#guard.limit(ms);
  }

  stopOn(signal: AbortSignal | undefined): void {
    const stop = (): void => this.stop();
    if (signal?.aborted) stop();
    signal?.addEventListener('abort', stop);
    void this.ended.then(() => signal?.removeEventListener('abort', stop));
  }

  stop(): void {
    this.#end({ ending: 'stopped' });
  }

  #send(message: ToJudge): void {
    if (this.isListening) this.#worker.postMessage(message);
  }

  #receive(message: FromJudge): void {
    if (message.type === 'crashed') this.#crash(message.error);
    else if (message.type === 'watch') {
      this.#maxStallMs = message.limitMs * MAX_SLOWDOWN;
      this.#watchdog.limit(this.#maxStallMs);
    } else {
      const record: { readonly type: string } = JSON.parse(message.json);
      this.#watchdog.limit(record.type === 'waiting' ? undefined : this.#maxStallMs);
      this.onRecord(record);
    }
  }

  /** Reports what Node's watchdog would. Only a debugger could find the line. */
  #reportStall(): void {
    this.onRecord({ type: 'stalled', cause: 'loop', frames: [] } satisfies Stall);
    this.stop();
  }

  #crash(error: string): void {
    this.#end({ exit: 'an error in its worker', stderr: error });
  }

  /** The first cause counts. */
  #end(end: Partial<JudgeEnd>): void {
    this.isListening = false;
    this.#worker.onmessage = null;
    this.#worker.terminate();
    this.#guard.close();
    this.#watchdog.close();
    this.#resolveEnd?.({
      ending: 'itself',
      hasStarted: true,
      exit: 'stopped',
      stderr: '',
      isOutOfMemory: false,
      ...end,
    });
  }
}

/** A time limit that is renewed by each sign of life. While this thread is blocked or the device sleeps, only a tenth of it passes. */
class Silence {
  readonly #onTimeout: () => void;
  #timer: ReturnType<typeof setInterval> | undefined;
  #isClosed = false;

  constructor(onTimeout: () => void) {
    this.#onTimeout = onTimeout;
  }

  /** Begins to wait again, or for `undefined`, stops waiting. */
  limit(ms: number | undefined): void {
    clearInterval(this.#timer);
    if (ms === undefined || this.#isClosed) return;
    let tickCount = 0;
    this.#timer = setInterval(() => {
      if (++tickCount === TICKS_PER_WAIT) this.#onTimeout();
    }, ms / TICKS_PER_WAIT);
  }

  close(): void {
    this.#isClosed = true;
    this.limit(undefined);
  }
}
