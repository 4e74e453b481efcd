const BURST_MS = 20;
/** Correct code answers in time even if it is slowed down this much. */
const MAX_SLOWDOWN = 5;
/** Limits on processor time need up to so many waits on a busy machine. */
const MAX_BUSY_WAITS = 5;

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

/** Calls `onTimeout` after `ms`, or after several times as long while the machine is busy. Returns a function that cancels this. */
export function waitPatiently(
  ms: number,
  onTimeout: () => void,
  isBusy: () => boolean = isMachineBusy,
): () => void {
  let waitCount = 0;
  const timer = setInterval(() => {
    if (++waitCount < MAX_BUSY_WAITS && isBusy()) return;
    clearInterval(timer);
    onTimeout();
  }, ms);
  return () => clearInterval(timer);
}

export function formatSilence(ms: number): string {
  return `made no progress for ${ms / 1000} s, probably because the machine is busy: run it again`;
}
