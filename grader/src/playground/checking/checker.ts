/**
 * Checks a visitor's files in a worker, which it starts at once, and replaces when it is lost.
 *
 * `connection.ts` watches that worker. In it, `worker.ts` answers requests, `download.ts` fetches the lab and the compilers, and
 * `lab-checks.ts` calls the grader's core.
 */
import type { SourceFile } from 'harness/core';
import type { PageData } from '../../feedback/viewer/failure-page/page-data.ts';
import type { Exercise } from '../exercise.ts';
import {
  type Checked,
  CheckerError,
  type CheckerEvent,
  type Checking,
  type CheckOptions,
} from './checked.ts';
import { Connection } from './connection.ts';
import type { CheckOrder, End, Request } from './messages.ts';

const NO_REVIEW = 'Type warnings and hints are not shown: the compiler gave no answer.';

export class Checker implements Checking {
  readonly warmedUp: Promise<unknown>;
  readonly #urls: Exercise['urls'];
  #connection: Connection;
  #replaced = new AbortController();
  /** Resolves once the worker has ended all earlier requests. */
  #idle: Promise<unknown> = Promise.resolve();
  #checkCount = 0;
  /** The check of the last result. */
  #last: CheckOrder | undefined;

  constructor({ urls }: Pick<Exercise, 'urls'>) {
    this.#urls = urls;
    this.#connection = this.#connect();
    this.warmedUp = this.#connection.settled.then(() => this.#idle);
  }

  async check(
    files: readonly SourceFile[],
    { only }: CheckOptions,
    onEvent: (event: CheckerEvent) => void,
    signal: AbortSignal,
  ): Promise<Checked> {
    const order = { serial: ++this.#checkCount, files, only };
    let explained: Checked | undefined;
    const end = await this.#ask({ type: 'check', order }, signal, (event) => {
      if (event.type === 'explained') {
        explained = event.checked;
        this.#last = order;
      }
      onEvent(event);
    });
    if (end.type === 'checked') return end.checked;
    if (explained === undefined) throw errorOf(end);
    const { result } = explained;
    return { ...explained, result: { ...result, flags: [...result.flags, NO_REVIEW] } };
  }

  async runOf(name: string | undefined, signal: AbortSignal): Promise<PageData | undefined> {
    if (this.#last === undefined) return undefined;
    const end = await this.#ask({ type: 'run', order: this.#last, name }, signal, () => {});
    if (end.type !== 'run') throw errorOf(end);
    return end.page;
  }

  /** Rejects as soon as the request is stopped. The next one still waits until the worker has ended it. */
  #ask(request: Request, given: AbortSignal, onEvent: (event: CheckerEvent) => void): Promise<End> {
    this.#replaced.abort();
    this.#replaced = new AbortController();
    const signal = AbortSignal.any([given, this.#replaced.signal]);
    return new Promise((resolve, reject) => {
      signal.throwIfAborted();
      signal.addEventListener('abort', () => reject(signal.reason));
      this.#idle = this.#idle.then(() => this.#send(request, signal, onEvent)).then(resolve, reject);
    });
  }

  async #send(request: Request, signal: AbortSignal, onEvent: (event: CheckerEvent) => void): Promise<End> {
    signal.throwIfAborted();
    if (!this.#connection.isOpen) this.#connection = this.#connect();
    const connection = this.#connection;
    const stop = (): void => connection.stop();
    signal.addEventListener('abort', stop);
    const end = await connection.ask(request, (event) => {
      if (!signal.aborted) onEvent(event);
    });
    signal.removeEventListener('abort', stop);
    return end;
  }

  #connect(): Connection {
    const { checkWorker, checks, judgeWorker, bundler, types } = this.#urls;
    const absolute = (url: string): string => new URL(url, location.href).href;
    return new Connection(new Worker(checkWorker, { type: 'module' }), {
      checks: absolute(checks),
      judgeWorker: absolute(judgeWorker),
      bundler: absolute(bundler),
      types: absolute(types),
    });
  }
}

function errorOf(end: End): CheckerError {
  return new CheckerError(
    end.type === 'failed' ? end.message : `Internal error: unexpected answer ${end.type}`,
  );
}
