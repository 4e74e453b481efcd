import { expect, it } from 'vitest';
import { failedExpectation } from '../src/checks/expect.ts';
import { expectFields } from '../src/checks/expect-fields.ts';

it('reports all fields of an answer of another type', () => {
  const answer = { type: 'deposit', amount: 3 };
  let received: unknown;
  try {
    expectFields(answer, 'the transaction').toEqual({ type: 'none' });
  } catch (error) {
    received = failedExpectation(Object(error))?.received;
  }
  expect(received).toEqual(answer);
});

it.each([{ type: 'none' }, { type: 'withdraw', amount: 3 }])(
  'blames the type and not its getter: %j',
  (expected) => {
    const answer = {
      get type(): string {
        return 'deposit';
      },
    };
    expect(() => expectFields(answer, 'the transaction').toEqual(expected)).toThrow(/deposit/);
  },
);
