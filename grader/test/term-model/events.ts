import fc from 'fast-check';
import { policiesOf } from '../course/policy/policies.ts';
import { DUE, LABS, LAST_DAY, localTime, POINTS, WEIGHTS } from './world.ts';

/** How often each kind of event happens. */
export const FREQUENCIES = {
  push: 14,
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
  'late registration': 1,
  presentation: 8,
  'revoke attempt': 1,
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

export const COURSE = {
  ...{ title: 'Course', timeZone: 'Europe/Oslo', year: 2020, lastDay: localTime(LAST_DAY) },
  labs: LABS.map((id) => ({
    ...{ id, title: id, hours: [1, 2], deadline: localTime(DUE[id]), weight: WEIGHTS[id] },
    work: id === 'lab3' ? 'individual' : 'group',
  })),
};
const gradings = fc.constantFrom(['points', 'points'], ['pass-fail', 'points'], ['points', 'pass-fail']);

export const terms = fc.noBias(
  fc.record({
    rules: fc
      .tuple(policiesOf(COURSE, gradings), fc.constantFrom(true, true, true, false))
      .map(([course, safetyLimit]) => ({ ...course, safetyLimit })),
    earlyPushes: fc.array(eventOf(fc.constant('push'), fc.constant(0)), { minLength: 4, maxLength: 8 }),
    events: fc.array(anyEvent, { maxLength: 44, size: 'max' }),
  }),
);

type Term = typeof terms extends fc.Arbitrary<infer T> ? T : never;

/** One student submits both labs late, and uses the term's only retry in the first. */
function lateTerm(code: number, slipDays: Term['rules']['slipDays']): Term {
  const event = { waitDays: 0, student: 0, code, choice: 0, points: 0 } as const;
  const labs = COURSE.labs.map((lab) =>
    lab.id === 'lab3' ? { ...lab, grading: 'pass-fail', weight: undefined } : { ...lab, grading: 'points' },
  );
  return {
    rules: {
      ...COURSE,
      labs,
      slipDays,
      passAt: 60,
      safetyLimit: true,
      approval: { attempts: 2, retriesPerTerm: 1 },
    },
    earlyPushes: LABS.map((lab) => ({ ...event, kind: 'push', lab, waitDays: 3 })),
    events: [
      { ...event, kind: 'presentation', lab: 'lab3', choice: 2 },
      { ...event, kind: 'presentation', lab: 'lab4', choice: 1 },
    ],
  };
}

/** In few generated terms do these settings decide a verdict. */
export const RARE_TERMS: [Term][] = [
  [lateTerm(3, { free: 0, percentPerExtraDay: 30, passing: 'before-deduction', passFail: 'deduct' })],
  [
    lateTerm(4, {
      free: 0,
      pointsPerExtraDay: 5,
      mode: 'lab-score',
      passing: 'after-deduction',
      passFail: 'fail',
    }),
  ],
];
