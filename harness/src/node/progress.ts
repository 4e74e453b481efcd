import { sharedNumber } from '#host/turns';

/** What the main thread shares with the thread of `host/node/watchdog.ts`. Each array has one number. */
export interface SharedProgress {
  /** Changes whenever the process makes progress. 0 while it waits for work, and -1 once the thread has decided to end it. */
  readonly mark: Int32Array;
  /** 1 during a call into the submission. */
  readonly inSubmission: Int32Array;
  /** The mark after which the processor time ran out. */
  readonly expiredMark: Int32Array;
}

const MAX_MARK = 2 ** 30;
const REPORT_INTERVAL_MS = 1000;

export const sharedProgress: SharedProgress = {
  mark: sharedNumber(),
  inSubmission: sharedNumber(),
  expiredMark: sharedNumber().fill(-1),
};

let mark = 0;
let listener = (): void => {};

/** Renews the limit on processor time. Call it only for work whose amount is limited by a count, such as runs and steps. */
export function markProgress(): void {
  mark = (mark % MAX_MARK) + 1;
  setMark(mark);
  listener();
}

/** Suspends the limit on processor time until the next progress. */
export function markIdle(): void {
  setMark(0);
}

/** Never returns in a process that is about to be ended: the next check would get the blame. The thread waits for processor time. */
function setMark(next: number): void {
  if (Atomics.exchange(sharedProgress.mark, 0, next) === -1) for (;;);
}

/** Calls `report` about once a second while the process makes progress. */
export function onProgress(report: () => void): void {
  const clock = performance;
  let reportedAt = 0;
  listener = () => {
    const now = clock.now();
    if (now - reportedAt < REPORT_INTERVAL_MS) return;
    reportedAt = now;
    report();
  };
}

export function setInSubmission(isInside: boolean): void {
  sharedProgress.inSubmission[0] = isInside ? 1 : 0;
}

export function isOutOfTime(): boolean {
  return Atomics.load(sharedProgress.expiredMark, 0) === mark;
}
