import { checksOf, expect, fc, property } from 'harness/author';
import type { Lab1Async } from './interface.ts';
import { ATTEMPT_MS, runRetry } from './support/retry-run.ts';

const check = checksOf<Lab1Async>('concurrency');

const LIMITS = { baseMs: 100, mostMs: 1000, deadlineMs: 60_000 };

check(
  'retry-attempts',
  { title: 'retry repeats an attempt until it succeeds', points: 1, requires: ['1.32'] },
  async (student) => {
    for (const failures of [0, 3]) {
      const run = await runRetry(student, { ...LIMITS, failures, randomNumbers: [0.5] });
      expect(run.attempts, `the numbers of the attempts, of which ${failures} fail`).toEqual(
        [1, 2, 3, 4].slice(0, failures + 1),
      );
      expect(run.outcome, 'the result of retry').toBe(`result of attempt ${failures + 1}`);
    }
  },
);

check(
  'retry-waits',
  {
    title: 'retry starts the next attempt after the pause',
    points: 2,
    requires: ['1.34'],
    hint: 'Await the promise of clock.sleep.',
  },
  async (student) => {
    const run = await runRetry(student, { ...LIMITS, failures: 3, randomNumbers: [0.5] });
    expect(run.pauses.length, 'the number of pauses after three failures').toBe(3);
    expect(run.earlyAttempts, 'the attempts that started during a pause').toEqual([]);
  },
);

check(
  'retry-backs-off',
  {
    title: 'The maximum pause doubles up to a limit',
    points: 1,
    requires: ['1.33'],
  },
  property(
    [
      fc.integer({ min: 1, max: 8 }),
      // Never 0, because an implementation can skip a pause of 0 ms.
      fc.array(fc.constantFrom(0.25, 0.5, 0.75), { minLength: 1, maxLength: 8 }),
      fc.constantFrom(10, 100),
      fc.constantFrom(40, 400, 4000),
    ],
    async (student, failures, randomNumbers, baseMs, mostMs) => {
      const run = await runRetry(student, { failures, randomNumbers, baseMs, mostMs, deadlineMs: 100_000 });
      const pauses = Array.from({ length: failures }, (_, i) => {
        const random = randomNumbers[i % randomNumbers.length] ?? 0;
        return random * Math.min(mostMs, baseMs * 2 ** i);
      });
      expect(run.pauses, `the pauses in ms, if random returns ${randomNumbers.join(', ')}`).toEqual(pauses);
    },
    { runs: 50 },
  ),
);

check(
  'retry-deadline',
  {
    title: 'retry gives up if the next pause would reach the deadline',
    points: 1,
    requires: ['1.35', '1.36'],
    hint: 'Read the clock once at the start, and compare before each pause.',
  },
  async (student) => {
    // Attempts of 100 ms and pauses of 50, 100, 200 and 400 ms: the fourth pause would last from 750 to 1150 ms.
    const plan = { failures: 5, randomNumbers: [0.5], baseMs: 100, mostMs: 1000 };
    for (const deadlineMs of [1000, 1150]) {
      const run = await runRetry(student, { ...plan, deadlineMs });
      const setting = `with deadlineMs ${deadlineMs}`;
      expect(run.pauses, `the pauses in ms, ${setting}`).toEqual([50, 100, 200]);
      expect(run.outcome, `the error of retry, ${setting}`).toBe('DeadlineExceeded');
      expect(run.endTime, `the time in ms when retry gave up, ${setting}`).toBe(4 * ATTEMPT_MS + 350);
      expect(run.cause, 'the cause of the error').toBe('attempt 4 failed');
    }
    const run = await runRetry(student, { ...plan, deadlineMs: 1151 });
    expect(run.pauses, 'the pauses in ms, with deadlineMs 1151').toEqual([50, 100, 200, 400]);
    const first = await runRetry(student, { ...plan, failures: 0, deadlineMs: 0 });
    expect(first.outcome, 'the result if the first attempt succeeds, with deadlineMs 0').toBe(
      'result of attempt 1',
    );
  },
);
