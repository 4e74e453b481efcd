/** The page's side of one checking worker. It ends the worker if that fails, falls silent, or ignores a stop. */
import type { CheckerEvent } from './checked.ts';
import {
  DOWNLOAD_ADVICE,
  type End,
  type FromWorker,
  HEARTBEAT_MS,
  type Request,
  type ToWorker,
  type WorkerUrls,
} from './messages.ts';

/** The compiler blocks the worker while it reads the code, which usually takes a second or two. */
export const MAX_SILENCE_MS = 30_000;
/** After this time, a new worker is quicker than one that is still busy with a stopped request. */
export const MAX_STOP_MS = 2000;

export class Connection {
  /** Resolves once the worker has loaded all that it needs, or is closed. */
  readonly settled: Promise<void>;
  readonly #worker: Worker;
  #settle = (): void => {};
  #isOpen = true;
  #request:
    | { readonly onEvent: (event: CheckerEvent) => void; readonly onEnd: (end: End) => void }
    | undefined;
  /** A slow download of the worker's script is no silence. */
  #hasStarted = false;
  #silentMs = 0;
  #isStopping = false;
  #clock: ReturnType<typeof setInterval> | undefined;

  constructor(worker: Worker, urls: WorkerUrls) {
    this.#worker = worker;
    this.settled = new Promise((resolve) => {
      this.#settle = resolve;
    });
    worker.onmessage = ({ data }: MessageEvent<FromWorker>) => this.#receive(data);
    // The event has no message if the script couldn't be loaded.
    worker.onerror = ({ message }) =>
      this.#close(
        message
          ? `Internal error: ${message}. Try again.`
          : `The checks couldn't be downloaded. ${DOWNLOAD_ADVICE}`,
      );
    this.#send({ type: 'load', urls });
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  /** Never rejects. The connection must be open, and the request before must have ended. */
  ask(request: Request, onEvent: (event: CheckerEvent) => void): Promise<End> {
    return new Promise((onEnd) => {
      this.#request = { onEvent, onEnd };
      this.#silentMs = 0;
      this.#isStopping = false;
      // Counting ticks leaves out the time in which the device sleeps, or the tab is frozen.
      this.#clock = setInterval(() => this.#tick(), HEARTBEAT_MS);
      this.#send(request);
      if (!this.#hasStarted) onEvent({ type: 'loading' });
    });
  }

  /** Makes the current request end soon. */
  stop(): void {
    this.#silentMs = 0;
    this.#isStopping = true;
    this.#send({ type: 'stop' });
  }

  #send(message: ToWorker): void {
    this.#worker.postMessage(message);
  }

  #receive(message: FromWorker): void {
    this.#hasStarted = true;
    // Signs of life give a stopped request no more time.
    if (!this.#isStopping) this.#silentMs = 0;
    if (message.type === 'event') this.#request?.onEvent(message.event);
    else if (message.type === 'loaded') this.#settle();
    else if (message.type === 'unavailable') this.#close(message.message);
    else if (message.type !== 'end') return;
    else if (message.end.type === 'failed' && message.end.isBroken) this.#close(message.end.message);
    else this.#end(message.end);
  }

  #tick(): void {
    if (this.#hasStarted || this.#isStopping) this.#silentMs += HEARTBEAT_MS;
    if (this.#silentMs < (this.#isStopping ? MAX_STOP_MS : MAX_SILENCE_MS)) return;
    this.#close(
      `The check didn't respond for ${MAX_SILENCE_MS / 1000} seconds, and was ended. A line or a type may be too complex, or the device is busy. Undo your last edit, or try again.`,
    );
  }

  /** This also ends the judges, whose workers belong to this one. */
  #close(message: string): void {
    this.#isOpen = false;
    this.#worker.onmessage = null;
    this.#worker.terminate();
    this.#settle();
    this.#end({ type: 'failed', message, isBroken: true });
  }

  #end(end: End): void {
    clearInterval(this.#clock);
    this.#request?.onEnd(end);
    this.#request = undefined;
  }
}
