const BURST_MS = 20;
/** Correct code answers in time even if it is slowed down this much. */
const MAX_SLOWDOWN = 5;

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
