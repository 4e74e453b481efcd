const BURST_MS = 20;
/** Correct code answers in time even if it is slowed down this much. */
const MAX_SLOWDOWN = 5;
/** Limits on processor time need up to so many waits on a busy machine. */
const MAX_BUSY_WAITS = 5;
const TICKS_PER_WAIT = 10;

/** Whether other programs leave this process less than a fifth of a processor. Takes at least 20 ms. */
export function isMachineBusy(): boolean {
  const startedAt = performance.now();
  const before = process.cpuUsage();
  for (let usedMs = 0; usedMs < BURST_MS; ) {
    const { user, system } = process.cpuUsage(before);
    usedMs = (user + system) / 1000;
  }
  return performance.now() - startedAt > MAX_SLOWDOWN * BURST_MS;
}

/**
 * Calls `onTimeout` after `ms`, or after several times as long while the machine is busy. While this process is blocked or suspended, it
 * can neither ask another nor read the answer, so a pause of any length counts as at most a tenth of `ms`. Returns a function that cancels
 * this.
 */
export function waitPatiently(
  ms: number,
  onTimeout: () => void,
  isBusy: () => boolean = isMachineBusy,
): () => void {
  let tickCount = 0;
  let lastTurn: NodeJS.Immediate | undefined;
  const timer = setInterval(() => {
    if (++tickCount % TICKS_PER_WAIT !== 0) return;
    if (tickCount < MAX_BUSY_WAITS * TICKS_PER_WAIT && isBusy()) return;
    clearInterval(timer);
    // Timers run before input is read, and the answer may already be in the pipe.
    lastTurn = setImmediate(onTimeout);
  }, ms / TICKS_PER_WAIT);
  return () => {
    clearInterval(timer);
    clearImmediate(lastTurn);
  };
}

/** Like `waitPatiently`, but a busy machine gets no more time. */
export function waitOnce(ms: number, onTimeout: () => void): () => void {
  return waitPatiently(ms, onTimeout, () => false);
}
