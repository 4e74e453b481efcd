import {
  ASYMMETRIC_MATCHERS_OBJECT,
  customMatchers,
  type ExpectStatic,
  GLOBAL_EXPECT,
  getState,
  JestAsymmetricMatchers,
  JestChaiExpect,
  JestExtend,
  setState,
} from '@vitest/expect';
import * as chai from 'chai';
import { whyNotComparable } from './plain-actual.ts';

/** What an `expect` compared. */
export interface FailedExpectation {
  /** The second argument of `expect`. */
  readonly note: string;
  /** Such as `at least `; empty for equality. */
  readonly relation: string;
  /** Whether the two values had to be equal. `toContain`, for example, has no relation either. */
  readonly isEquality: boolean;
  readonly expected: unknown;
  readonly received: unknown;
}

const RELATIONS: Readonly<Record<string, string>> = {
  toBeGreaterThan: 'more than ',
  toBeGreaterThanOrEqual: 'at least ',
  toBeLessThan: 'less than ',
  toBeLessThanOrEqual: 'at most ',
};

const EQUALITIES: readonly string[] = ['toBe', 'toEqual'];

const failed = new WeakMap<object, FailedExpectation>();

/** Returns what failed, if `error` was thrown by a comparison of `expect`. */
export function failedExpectation(error: object): FailedExpectation | undefined {
  return failed.get(error);
}

// A proxy for each assertion would only detect misspelled matchers, which the type checker does too.
chai.config.useProxy = false;
chai.use(JestExtend);
chai.use(JestChaiExpect);
chai.use(JestAsymmetricMatchers);
// Chai's errors have the note and the relation only as parts of a sentence.
chai.use(({ Assertion }, { flag }) => {
  const assert: unknown = Reflect.get(Assertion.prototype, 'assert');
  if (typeof assert !== 'function') throw new Error('chai has no Assertion.assert');
  Reflect.set(Assertion.prototype, 'assert', function (this: object, ...args: unknown[]) {
    try {
      Reflect.apply(assert, this, args);
    } catch (error) {
      const note: unknown = flag(this, 'message');
      const hasExpected = args.length > 3;
      if (error instanceof chai.AssertionError && hasExpected && typeof note === 'string') {
        const isNegated = flag(this, 'negate') === true;
        const matcher = String(flag(this, '_name'));
        const relation = isNegated ? 'not ' : (RELATIONS[matcher] ?? '');
        const isEquality = !isNegated && EQUALITIES.includes(matcher);
        const { expected, actual: received } = Object(error);
        failed.set(error, { note, relation, isEquality, expected, received });
      }
      throw error;
    }
  });
});

function createExpect(): ExpectStatic {
  const expectPlain = (value: unknown, note = 'the value') => {
    const why = whyNotComparable(value);
    if (why !== undefined) throw new chai.AssertionError(`${note}: expected a plain value, but it ${why}`);
    return chai.expect(value, note);
  };
  const created = expectPlain as unknown as ExpectStatic;
  Object.assign(created, chai.expect);
  const matchers: unknown = Reflect.get(globalThis, ASYMMETRIC_MATCHERS_OBJECT);
  Object.assign(created, matchers);
  created.getState = () => getState(created);
  created.setState = (state) => setState(state, created);
  setState({ assertionCalls: 0 }, created);
  // In a test of this repository, Vitest has set its own.
  if (Reflect.get(globalThis, GLOBAL_EXPECT) === undefined) Reflect.set(globalThis, GLOBAL_EXPECT, created);
  created.extend = (more) => Reflect.apply(Reflect.get(chai.expect, 'extend'), chai.expect, [created, more]);
  created.extend(customMatchers);
  return created;
}

/**
 * Vitest's `expect` for checks: `expect(value, 'what the value is').toBe(3)`. Students see the note first.
 */
export const expect: ExpectStatic = createExpect();
