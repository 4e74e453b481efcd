/** The progress of the main thread, in memory that it shares with the watchdog. */
import type { Progress } from '../contract.ts';

/** What the main thread shares with the thread of `watchdog.ts`. Each array has one number. */
export interface SharedProgress {
  /** Changes whenever the process makes progress. 0 while it waits for work, and -1 once the thread has decided to end it. */
  readonly mark: Int32Array;
  /** 1 during a call into the submission. */
  readonly inSubmission: Int32Array;
  /** The mark after which the processor time ran out. */
  readonly expiredMark: Int32Array;
}

const sharedNumber = (): Int32Array => new Int32Array(new SharedArrayBuffer(4));

export const sharedProgress: SharedProgress = {
  mark: sharedNumber(),
  inSubmission: sharedNumber(),
  expiredMark: sharedNumber().fill(-1),
};

/** Never returns in a process that is about to be ended: the next check would get the blame. The thread waits for processor time. */
export const setMark: Progress['setMark'] = (next) => {
  if (Atomics.exchange(sharedProgress.mark, 0, next) === -1) for (;;);
};

export const setInSubmission: Progress['setInSubmission'] = (isInside) => {
  sharedProgress.inSubmission[0] = isInside ? 1 : 0;
};

export const hasExpired: Progress['hasExpired'] = (mark) =>
  Atomics.load(sharedProgress.expiredMark, 0) === mark;
