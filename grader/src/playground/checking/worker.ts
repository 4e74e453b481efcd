/** The worker in which checks are planned, scored and explained, so that the page never waits for them. It starts the judges' workers. */
/// <reference lib="dom" />
import { UsageError } from '../../usage-error.ts';
import { download, type LoadedChecks } from './download.ts';
import {
  DOWNLOAD_ADVICE,
  type End,
  type FromWorker,
  HEARTBEAT_MS,
  type Request,
  type ToWorker,
} from './messages.ts';

let loaded: LoadedChecks | undefined;
let onLoaded = (_checks: LoadedChecks): void => {};
let stop = new AbortController();

const send = (message: FromWorker): void => postMessage(message);

addEventListener('message', ({ data }: MessageEvent<ToWorker>) => {
  if (data.type === 'stop') stop.abort();
  else if (data.type === 'load') void load(data);
  else void serve(data);
});

async function load({ urls }: Extract<ToWorker, { readonly type: 'load' }>): Promise<void> {
  try {
    loaded = await download(urls);
    send({ type: 'loaded' });
    onLoaded(loaded);
  } catch (error) {
    send({
      type: 'unavailable',
      message: `The checks couldn't be loaded (${reasonOf(error)}). ${DOWNLOAD_ADVICE}`,
    });
  }
}

async function serve(request: Request): Promise<void> {
  stop = new AbortController();
  const { signal } = stop;
  const heartbeat = setInterval(() => send({ type: 'alive' }), HEARTBEAT_MS);
  send({ type: 'alive' });
  const end = await answer(request, signal).catch((error: unknown): End => {
    if (signal.aborted) return { type: 'stopped' };
    if (error instanceof UsageError) return { type: 'failed', message: error.message, isBroken: false };
    // Some of the worker's code is downloaded only when it is needed.
    return {
      type: 'failed',
      message: `The check ended with an error (${reasonOf(error)}). ${DOWNLOAD_ADVICE}`,
      isBroken: true,
    };
  });
  clearInterval(heartbeat);
  send({ type: 'end', end });
}

async function answer(request: Request, signal: AbortSignal): Promise<End> {
  const checks = loaded ?? (await waitForDownload(signal));
  if (request.type === 'run')
    return { type: 'run', page: await checks.runOf(request.order, request.name, signal) };
  const checked = await checks.check(request.order, (event) => send({ type: 'event', event }), signal);
  return { type: 'checked', checked };
}

function waitForDownload(signal: AbortSignal): Promise<LoadedChecks> {
  send({ type: 'event', event: { type: 'loading' } });
  return new Promise((resolve, reject) => {
    onLoaded = resolve;
    signal.addEventListener('abort', () => reject(signal.reason));
  });
}

function reasonOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
