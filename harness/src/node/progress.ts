import { hasExpired, setMark } from '#host/progress';

export { setInSubmission } from '#host/progress';

const MAX_MARK = 2 ** 30;
const REPORT_INTERVAL_MS = 1000;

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

export function isOutOfTime(): boolean {
  return hasExpired(mark);
}
