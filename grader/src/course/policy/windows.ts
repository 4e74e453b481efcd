/** Attempts are time windows. They can overlap, so that a resit takes nothing away from an attempt that still runs. */

import { Temporal } from 'temporal-polyfill';
import type { Course } from './course.ts';
import type { Resit } from './resits.ts';
import { type Ends, isBy, isInTime, type Push, type Times } from './submissions.ts';

/** A time in which work is accepted. Each window has one result, and the best of them stands. */
export interface Window extends Ends {
  /** Undefined in the first attempt, which has no start. */
  readonly resit: Resit | undefined;
}

/** The first one is the first attempt until any resit begins. */
export type Windows = readonly [Window, ...Window[]];

/** The part of a student's due dates that ends her first attempt. */
type Cutoff = Readonly<Record<'cutoff' | 'closes', Temporal.Instant>>;

export function firstAttempt({ cutoff, closes }: Cutoff): Window {
  return { resit: undefined, end: cutoff, closes };
}

/** One window for each attempt. A result is kept when a resit begins, so an attempt that runs then has another window that ends there. */
export function windowsOf(dueDates: Cutoff, resits: readonly Resit[]): Windows {
  const whole = firstAttempt(dueDates);
  if (resits.length === 0) return [whole];
  const [first = whole, ...others] = [
    whole,
    ...resits.map((resit) => ({ resit, end: resit.end, closes: resit.end })),
  ].flatMap((attempt, index) => [
    ...resits
      .slice(index)
      .filter(({ from }) => Temporal.Instant.compare(from, attempt.end) < 0)
      .map(({ from }) => ({ resit: attempt.resit, end: from, closes: from })),
    attempt,
  ]);
  return [first, ...others];
}

/** Work belongs to each window that had begun when it arrived, and for which it is in time. */
export function isInWindow(window: Window, times: Times): boolean {
  return isInTime(times, window) && (window.resit === undefined || !isBy(times.at, window.resit.from));
}

/**
 * The pushes that can be the result of a window: the last one, or all where the best one counts. Only new code counts in a resit, so there
 * the last push of new code can too. `pushes` are oldest first.
 */
export function contenders<T extends Pick<Push, 'at' | 'writtenAt' | 'code'>>(
  { counts }: Course,
  window: Window,
  pushes: readonly T[],
): T[] {
  const own = pushes.filter((one) => isInWindow(window, one));
  if (counts === 'best') return own;
  const old = pushes.filter(({ at }) => window.resit && isBy(at, window.resit.from));
  const lastNew = own.findLast(({ code }) => code === undefined || !old.some((one) => one.code === code));
  return own.filter((one) => one === lastNew || one === own.at(-1));
}
