/** The page's side of the compiler's worker. It ends a worker that hangs or fails, and tells the editor. */
import type { SourceFile } from 'harness/core';
import type { About, Answer, FromWorker, Kind, ToWorker } from './questions.ts';

/** The slowest answer for a lab takes about a second. */
export const MAX_ANSWER_MS = 20_000;

export type LanguageStatus =
  | { readonly type: 'loading' | 'ready' }
  | { readonly type: 'stopped'; readonly reason: string };

export class LanguageClient {
  readonly #worker: Worker;
  readonly #onStatus: (status: LanguageStatus) => void;
  /** One for each open question, oldest first. */
  readonly #waiting: ((answer: unknown) => void)[] = [];
  #isReady = false;
  #guard: ReturnType<typeof setTimeout> | undefined;

  constructor(worker: Worker, typesUrl: string, onStatus: (status: LanguageStatus) => void) {
    this.#worker = worker;
    this.#onStatus = onStatus;
    worker.onmessage = ({ data }: MessageEvent<FromWorker>) => this.#receive(data);
    // The event has no message if the script couldn't be loaded.
    worker.onerror = ({ message }) => this.#stop(message || "the compiler couldn't be downloaded");
    worker.postMessage({ type: 'load', typesUrl } satisfies ToWorker);
  }

  /** Has no answer if the worker isn't ready, or stops first. */
  ask<K extends Kind>(
    kind: K,
    about: About<K>,
    files: readonly SourceFile[],
  ): Promise<Answer<K> | undefined> {
    if (!this.#isReady) return Promise.resolve(undefined);
    return new Promise((resolve) => {
      this.#waiting.push((answer) => resolve(answer as Answer<K> | undefined));
      this.#worker.postMessage({ type: 'question', kind, about, files } satisfies ToWorker);
      if (this.#waiting.length === 1) this.#watch();
    });
  }

  close(): void {
    this.#isReady = false;
    this.#worker.terminate();
    clearTimeout(this.#guard);
    for (const settle of this.#waiting.splice(0)) settle(undefined);
  }

  #receive(message: FromWorker): void {
    if (message.type === 'failed') {
      this.#stop(message.reason);
    } else if (message.type === 'ready') {
      this.#isReady = true;
      this.#onStatus({ type: 'ready' });
    } else {
      this.#waiting.shift()?.(message.answer);
      this.#watch();
    }
  }

  /** Gives the oldest open question its time. */
  #watch(): void {
    clearTimeout(this.#guard);
    if (this.#waiting.length === 0) return;
    const reason = `the compiler took over ${MAX_ANSWER_MS / 1000} seconds, so a type may be too complex`;
    this.#guard = setTimeout(() => this.#stop(reason), MAX_ANSWER_MS);
  }

  #stop(reason: string): void {
    this.close();
    this.#onStatus({ type: 'stopped', reason });
  }
}
