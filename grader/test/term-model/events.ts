import fc from 'fast-check';
import { LABS, POINTS } from './world.ts';

/** How often each kind of event happens. */
export const FREQUENCIES = {
  push: 10,
  revert: 4,
  comment: 4,
  'force push': 2,
  reset: 2,
  'other branch': 1,
  'second repository': 1,
  'rename login': 2,
  'rename repository': 1,
  'change group': 2,
  leave: 1,
  extension: 3,
  'idle extension': 1,
  'personal points': 3,
  'group points': 2,
  revoke: 1,
  'lift limit': 5,
  'switch limit': 1,
  request: 5,
  answer: 5,
  deadline: 3,
};
type Kind = keyof typeof FREQUENCIES;

/** All kinds have the same fields, and numbers choose among what exists, so that a term stays valid when it shrinks. */
const eventOf = (kind: fc.Arbitrary<Kind>, waitDays: fc.Arbitrary<number>) =>
  fc.record(
    {
      kind,
      /** 0 is the next minute. Otherwise, it happens at 23:59, the time of all deadlines. */
      waitDays,
      student: fc.nat(2),
      lab: fc.constantFrom(...LABS),
      code: fc.integer({ min: 1, max: POINTS.length - 1 }),
      choice: fc.nat(11),
      points: fc.constantFrom(5, 0, -10, 2.5, 50),
    },
    { noNullPrototype: true },
  );
const anyEvent = eventOf(
  fc.oneof(
    ...Object.entries(FREQUENCIES).map(([kind, weight]) => ({
      weight,
      arbitrary: fc.constant(kind as Kind),
    })),
  ),
  fc.constantFrom(0, 0, 0, 0, 0, 1, 1, 3),
);
export type TermEvent = typeof anyEvent extends fc.Arbitrary<infer T> ? T : never;

export const terms = fc.noBias(
  fc.record({
    rules: fc.record({
      mode: fc.constantFrom('lab-grade', 'lab-score'),
      freeDays: fc.constantFrom(5, 2, 0),
      isFirstPassFail: fc.boolean(),
      safetyLimit: fc.constantFrom(true, true, true, false),
    }),
    earlyPushes: fc.array(eventOf(fc.constant('push'), fc.constant(0)), { minLength: 4, maxLength: 8 }),
    events: fc.array(anyEvent, { maxLength: 36, size: 'max' }),
  }),
);
