/**
 * The limit on processor time, for code that the counter can't see: regular expressions, built-in functions, and submissions in their own
 * processes. Node tells a process only its own processor time, so a thread measures it and reports to the supervising process.
 */
import type { Debugger } from 'node:inspector';
import { Worker } from 'node:worker_threads';
import { SUBMISSION_URL } from '../../load/stack.ts';
import type { Stall } from '../../load/stall.ts';
import { type SharedProgress, sharedProgress } from './progress.ts';

export interface WatchdogOptions {
  /** The descriptor for the `Stall`. */
  readonly fd: number;
  readonly maxCpuMs: number;
  /** How much the process may grow without making progress. */
  readonly maxBytes?: number | undefined;
}

interface ThreadData extends WatchdogOptions, SharedProgress {
  readonly url: string;
}

/** Starts the thread, which kills this process if it stalls. Resolves when the thread runs. Call it before the submission is loaded. */
export function startWatchdog(options: WatchdogOptions): Promise<void> {
  const workerData: ThreadData = { ...options, ...sharedProgress, url: SUBMISSION_URL };
  const worker = new Worker(`(${watch})(require)`, {
    eval: true,
    workerData,
    // It needs no code cache.
    execArgv: [],
    // Otherwise, the streams of the process would lead to the worker.
    stdout: true,
    stderr: true,
    // A jail limits the address space.
    resourceLimits: { codeRangeSizeMb: 8 },
  });
  return new Promise((resolve) => {
    worker.once('message', () => {
      worker.unref();
      resolve();
    });
  });
}

/** The thread. It is sent as source text, so it can use nothing else of this file. */
function watch(load: NodeJS.Require): void {
  /** The harness may work ten times as long, for example to format a long trace. */
  const HARNESS_WEIGHT = 0.1;
  /** The processor time in which a counted loop stops itself, and in which a function without a loop returns. */
  const GRACE_MS = 400;
  /** In a loop of promises, each callback returns. */
  const MAX_PAUSES = 200;
  const MAX_FRAMES = 20;

  const { parentPort, workerData }: typeof import('node:worker_threads') = load('node:worker_threads');
  const { fd, maxCpuMs, maxBytes, mark, inSubmission, expiredMark, url }: ThreadData = workerData;
  const intervalMs = maxBytes === undefined ? 100 : 5;
  let last = { cpu: process.cpuUsage(), at: process.uptime() };
  let seenMark = 0;
  let usedMs = 0;
  let baseBytes = 0;

  /**
   * The processor time since the last call. Threads that collect garbage in parallel count once. The time of the kernel doesn't count,
   * because it grows when other programs need memory.
   */
  const takeCpuMs = (): number => {
    const { user } = process.cpuUsage(last.cpu);
    const wallMs = (process.uptime() - last.at) * 1000;
    last = { cpu: process.cpuUsage(), at: process.uptime() };
    return Math.min(user / 1000, wallMs);
  };

  /** Pauses the main thread and steps out of one function after another: the first that does not return has the loop. */
  const locateAndKill = (cause: Stall['cause']): void => {
    if (Atomics.compareExchange(mark, 0, seenMark, -1) !== seenMark) return;
    clearInterval(watching);
    const { Session }: typeof import('node:inspector') = load('node:inspector');
    const session = new Session();
    const scripts = new Set<string>();
    let found: Debugger.CallFrame[] = [];
    let pauseCount = 0;
    // Some built-in functions can't be paused.
    let leftMs = Math.max(maxCpuMs, 2 * GRACE_MS);
    const kill = (): void => {
      const frames = found.slice(0, MAX_FRAMES).map(({ functionName, location }) => ({
        fn: functionName,
        line: location.lineNumber + 1,
        column: (location.columnNumber ?? 0) + 1,
      }));
      try {
        load('node:fs').writeSync(
          fd,
          `${JSON.stringify({ type: 'stalled', cause, frames } satisfies Stall)}\n`,
        );
      } finally {
        process.kill(process.pid, 'SIGKILL');
      }
    };
    setInterval(() => {
      leftMs -= takeCpuMs();
      if (leftMs < 0) kill();
    }, intervalMs);
    session.on('Debugger.scriptParsed', ({ params }) => {
      if (params.url.endsWith(url)) scripts.add(params.scriptId);
    });
    session.on('Debugger.paused', ({ params }) => {
      const own = params.callFrames.filter(({ location }) => scripts.has(location.scriptId));
      if (own.length > 0) found = own;
      const isFound = found.length > 0;
      if (++pauseCount > MAX_PAUSES || (isFound && (own.length === 0 || cause === 'memory'))) kill();
      leftMs = GRACE_MS;
      session.post(isFound ? 'Debugger.stepOut' : 'Debugger.stepInto');
    });
    session.connectToMainThread();
    session.post('Debugger.enable');
    session.post('Debugger.pause');
  };

  const measure = (): void => {
    const cpuMs = takeCpuMs();
    const bytes = maxBytes === undefined ? 0 : process.memoryUsage.rss();
    const current = Atomics.load(mark, 0);
    if (current === 0 || current !== seenMark) {
      seenMark = current;
      usedMs = 0;
      baseBytes = bytes;
      return;
    }
    usedMs += cpuMs * (Atomics.load(inSubmission, 0) === 1 ? 1 : HARNESS_WEIGHT);
    if (usedMs > maxCpuMs) Atomics.store(expiredMark, 0, current);
    if (usedMs > maxCpuMs + GRACE_MS) locateAndKill('loop');
    else if (maxBytes !== undefined && bytes - baseBytes > maxBytes) locateAndKill('memory');
  };
  const watching = setInterval(measure, intervalMs);
  parentPort?.postMessage('ready');
}
