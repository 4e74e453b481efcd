import { expect, nameInLog, note } from 'harness/author';
import type { Lab1Async } from '../interface.ts';
import { errorName } from './promise-states.ts';

/** How long each attempt takes, in simulated ms. */
export const ATTEMPT_MS = 100;
/** A pause ends after so many turns. A `retry` that doesn't wait starts its next attempt earlier. */
const TURNS_PER_PAUSE = 20;
/** More pauses in a row would use up the budget of a loop that does end at the deadline. */
const MAX_IDLE_PAUSES = 1000;

export interface RetryPlan {
  /** How many attempts fail before one succeeds. */
  readonly failures: number;
  /** The results of `random`, repeated if necessary. */
  readonly randomNumbers: readonly number[];
  readonly baseMs: number;
  readonly mostMs: number;
  readonly deadlineMs: number;
}

export interface RetryRun {
  /** The result of `retry`, or the name of its error. */
  readonly outcome: unknown;
  /** The message of the cause of its error. */
  readonly cause: unknown;
  /** The argument of each attempt. */
  readonly attempts: readonly number[];
  /** The attempts that started during a pause or another attempt. */
  readonly earlyAttempts: readonly number[];
  readonly pauses: readonly number[];
  /** When `retry` ended, in simulated ms. */
  readonly endTime: number;
}

/** Calls `retry` with a simulated clock. */
export async function runRetry(student: Lab1Async, plan: RetryPlan): Promise<RetryRun> {
  const { failures, randomNumbers, ...limits } = plan;
  const pauses: number[] = [];
  const attempts: number[] = [];
  const earlyAttempts: number[] = [];
  // The clock doesn't start at 0, because `deadlineMs` is relative to the call.
  const start = 5000;
  let now = start;
  let randomCalls = 0;
  let isBusy = false;
  let idlePauseCount = 0;
  const clock = Object.freeze({
    now: () => now,
    sleep: async (ms: number) => {
      if (++idlePauseCount > MAX_IDLE_PAUSES) throw new Error('too many pauses without an attempt');
      note(`pause of ${ms} ms`);
      pauses.push(ms);
      isBusy = true;
      for (let turn = 0; turn < TURNS_PER_PAUSE; turn++) await null;
      isBusy = false;
      now += ms;
    },
  });
  const attempt = async (number: number) => {
    if (isBusy) earlyAttempts.push(number);
    attempts.push(number);
    idlePauseCount = 0;
    const fails = attempts.length <= failures;
    isBusy = true;
    await null;
    isBusy = false;
    now += ATTEMPT_MS;
    note(`attempt ${number} ${fails ? 'fails' : 'succeeds'} after ${now - start} ms`);
    if (fails) throw new Error(`attempt ${number} failed`);
    return `result of attempt ${number}`;
  };
  const random = () => randomNumbers[randomCalls++ % randomNumbers.length] ?? 0;
  const options = Object.freeze({ clock, random, ...limits });
  nameInLog(attempt, 'attempt');
  nameInLog(
    options,
    `{ clock, random, ${Object.entries(limits)
      .map(([name, ms]) => `${name}: ${ms}`)
      .join(', ')} }`,
  );
  let cause: unknown;
  const outcome = await student.retry(attempt, options).catch((error: unknown) => {
    if (error instanceof Error && error.cause instanceof Error) cause = error.cause.message;
    return errorName(error);
  });
  // No check expects more pauses than failures.
  if (idlePauseCount > Math.max(1, failures) && attempts.length <= failures)
    expect.fail(`\`retry\` paused again and again, but never called \`attempt(${attempts.length + 1})\``);
  return { outcome, cause, attempts, earlyAttempts, pauses, endTime: now - start };
}
