/**
 * Stops a counted loop whose iterations are so slow that it would take minutes to use up its budget. A page has no memory that it could
 * share with a watchdog, so the loop reads the clock itself. `judges.ts` ends a worker that doesn't get that far.
 */
import type { Progress } from '../contract.ts';

/** A single pause, as of a device that sleeps, counts as at most this part of the limit. */
const MAX_PAUSE_SHARE = 0.6;

let limitMs = Number.POSITIVE_INFINITY;
let usedMs = 0;
let askedAt: number | undefined;

export function limitTimeWithoutProgress(ms: number): void {
  limitMs = ms;
}

export const setMark: Progress['setMark'] = () => {
  usedMs = 0;
  askedAt = undefined;
};

/** Only the submission's own loops ask for the time, so the page needn't know. */
export const setInSubmission: Progress['setInSubmission'] = () => {};

export const hasExpired: Progress['hasExpired'] = () => {
  const now = performance.now();
  usedMs += Math.min(now - (askedAt ?? now), limitMs * MAX_PAUSE_SHARE);
  askedAt = now;
  return usedMs > limitMs;
};
