import { untilIdle } from '#host/turns';
import { types } from '#host/values';
import type { CallLog } from '../checks/call-log.ts';
import { beginBudget, endBudget } from '../node/counter.ts';
import { describeFailure } from './describe-error.ts';
import type { Failure } from './failure.ts';
import { withMismatch } from './with-mismatch.ts';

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
 * Runs a body and all promise callbacks that it causes, and returns its failure. Nothing else can settle a
 * promise here, so one that is still pending is a deadlock. An unhandled rejection is a failure too, as it would end a program.
 */
export async function runPromises(start: Start, log: CallLog): Promise<Failure | undefined> {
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
  const rejections = await untilIdle(() => {
    // A loop of promises returns after each callback, so the whole run has one budget.
    beginBudget();
    void run();
  });
  try {
    endBudget();
  } catch (error) {
    return describeFailure(error, log);
  }
  if (failure !== undefined) return failure;
  if (rejections.length > 0) {
    const { message, ...rest } = describeFailure(rejections[0], log);
    return { ...rest, message: `unhandled rejection: ${message}` };
  }
  return isSettled ? undefined : withMismatch(describeDeadlock(log), log.mismatches);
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
