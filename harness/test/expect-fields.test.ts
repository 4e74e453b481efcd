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
