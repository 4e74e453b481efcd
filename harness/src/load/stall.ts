/** How a submission is reported that makes no progress, in code that the counter can't see. */
import type { Frame } from './stack.ts';

/** The processor time that a submission may use without making progress, in ms. */
export const CPU_LIMIT_MS = 2000;

/** The last line that a stalled process writes. */
export interface Stall {
  readonly type: 'stalled';
  readonly cause: 'loop' | 'memory';
  readonly frames: readonly Frame[];
}

export function formatStall(maxCpuMs: number): string {
  return `did not return within ${maxCpuMs / 1000} s of processor time: a regular expression, a built-in function or a loop does not end`;
}

export function formatSilence(ms: number): string {
  return `made no progress for ${ms / 1000} s, probably because the machine is busy: run it again`;
}
