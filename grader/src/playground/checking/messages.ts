/** What the page and its checking worker send each other. */
import type { SourceFile } from 'harness/core';
import type { PageData } from '../../feedback/viewer/failure-page/page-data.ts';
import type { Urls } from '../exercise.ts';
import type { Checked, CheckerEvent, CheckOptions } from './checked.ts';

/** While it has a request, the worker sends a sign of life this often. */
export const HEARTBEAT_MS = 500;

/** The page can't tell a lost connection from files that an update of the site has removed. */
export const DOWNLOAD_ADVICE =
  'Check your connection, and try again. If that fails too, reload the page: the site may have been updated.';

/** Absolute addresses, because a worker would resolve others against its own script. */
export type WorkerUrls = Pick<Urls, 'checks' | 'judgeWorker' | 'bundler' | 'types'>;

export interface CheckOrder extends CheckOptions {
  /** Each check has its own. */
  readonly serial: number;
  readonly files: readonly SourceFile[];
}

export type Request =
  | { readonly type: 'check'; readonly order: CheckOrder }
  /** It brings its check along, which a new worker has not made. */
  | { readonly type: 'run'; readonly order: CheckOrder; readonly name: string | undefined };

export type ToWorker =
  | { readonly type: 'load'; readonly urls: WorkerUrls }
  /** Comes only after the end of the request before. */
  | Request
  | { readonly type: 'stop' };

/** Each request has exactly one end. */
export type End =
  | { readonly type: 'checked'; readonly checked: Checked }
  | { readonly type: 'run'; readonly page: PageData | undefined }
  | { readonly type: 'stopped' }
  /** `isBroken`: the worker must not get another request. */
  | { readonly type: 'failed'; readonly message: string; readonly isBroken: boolean };

export type FromWorker =
  | { readonly type: 'alive' }
  /** The download is complete, and the compilers have started. */
  | { readonly type: 'loaded' }
  | { readonly type: 'event'; readonly event: CheckerEvent }
  /** The download failed, so the worker is of no use. */
  | { readonly type: 'unavailable'; readonly message: string }
  | { readonly type: 'end'; readonly end: End };
