import { types } from 'node:util';
import type { CallLog } from '../checks/call-log.ts';
import { withBudget } from '../node/counter.ts';
import { describeFailure } from './describe-error.ts';
import type { Failure } from './failure.ts';

type Start = () => void | Promise<void>;

/** Runs a synchronous body and returns its failure. */
export function runSync(start: Start, log: CallLog): Failure | undefined {
  try {
    return types.isPromise(start()) ? describeFailure(new AsyncBody(), log) : undefined;
  } catch (error) {
    return describeFailure(error, log);
  }
}

class AsyncBody extends Error {
  override readonly name = 'AsyncBody';
  constructor() {
    super("this check is async: set `mode: 'promises'` for its part in the manifest");
  }
}

/**
 * Runs a body and all promise callbacks that it causes, and returns its failure. Call it within `inMacrotask`. Nothing else can settle a
 * promise here, so one that is still pending is a deadlock. An unhandled rejection is a failure too, as it would end a program.
 */
export function runPromises(start: Start, log: CallLog): Failure | undefined {
  let failure: Failure | undefined;
  let isSettled = false;
  const run = async () => {
    try {
      await start();
    } catch (error) {
      failure = describeFailure(error, log);
    }
    isSettled = true;
  };
  rejections.length = 0;
  try {
    // A loop of promises returns after each callback, so the whole run has one budget.
    withBudget(() => {
      void run();
      runMicrotasks();
    });
  } catch (error) {
    return describeFailure(error, log);
  }
  if (failure !== undefined) return failure;
  if (rejections.length > 0) {
    const { message, ...rest } = describeFailure(rejections[0], log);
    return { ...rest, message: `unhandled rejection: ${message}` };
  }
  return isSettled ? undefined : describeDeadlock(log);
}

/** The unhandled rejections of the current run. */
const rejections: unknown[] = [];

/** Calls `callback` outside of promise callbacks, where no microtasks could run, and notes the rejections that nothing handles. */
export function inMacrotask(callback: () => void): Promise<void> {
  const onUnhandled = (error: unknown) => {
    rejections.push(error);
  };
  return new Promise((resolve, reject) => {
    setImmediate(() => {
      process.on('unhandledRejection', onUnhandled);
      try {
        callback();
        resolve();
      } catch (error) {
        reject(error);
      } finally {
        process.off('unhandledRejection', onUnhandled);
      }
    });
  });
}

function describeDeadlock(log: CallLog): Failure {
  const [oldest, ...others] = log.pending();
  const more = others.length === 0 ? '' : ` (and ${others.length} more)`;
  const last = log.lastCall === undefined ? '' : `; the last call was ${log.lastCall}`;
  return {
    kind: 'thrown',
    message: `deadlock: ${oldest ?? 'a promise of the check'} is never settled${more}${last}`,
    frames: [],
    counterexample: [...log.lines()],
    ...(log.lastCall === undefined ? {} : { call: log.lastCall }),
  };
}

/**
 * Runs all microtasks and reports unhandled rejections, as Node does after each turn of its event loop. Node has no public function for
 * this.
 */
function runMicrotasks(): void {
  const run: unknown = Reflect.get(process, '_tickCallback');
  if (typeof run !== 'function')
    throw new Error('This version of Node has no process._tickCallback. Use an older one.');
  Reflect.apply(run, process, []);
}
