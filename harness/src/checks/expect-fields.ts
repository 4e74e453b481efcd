import { expect } from './expect.ts';
import { whyNotComparable } from './plain-actual.ts';

/**
 * Like `expect`, for a submission's answer. It reads the expected fields as a caller would, once each and at any depth. So the answer can
 * have getters, and further fields.
 */
export function expectFields(answer: unknown, note: string): { toEqual(expected: unknown): void } {
  return { toEqual: (expected) => expect(withoutExtraFields(answer, expected), note).toEqual(expected) };
}

function withoutExtraFields(value: unknown, expected: unknown): unknown {
  if (Array.isArray(value))
    return Array.isArray(expected)
      ? Array.from(value, (one, i) => withoutExtraFields(one, expected[i]))
      : value;
  if (!isObject(value) || !isObject(expected) || Object.getPrototypeOf(expected) !== Object.prototype)
    return value;
  // An answer of another kind, such as an error, is shown whole.
  const lacksField = Object.entries(expected).some(
    ([name, field]) => field !== undefined && !(name in value),
  );
  if (lacksField && isComparable(value)) return value;
  const fields = Object.fromEntries(
    Object.entries(expected).map(([name, field]) => [
      name,
      withoutExtraFields(Reflect.get(value, name), field),
    ]),
  );
  // Another `type` has other fields, which a report needs.
  const type: unknown = Reflect.get(expected, 'type');
  return typeof type === 'string' && fields.type !== type && isComparable(value) ? value : fields;
}

function isComparable(value: unknown): boolean {
  return whyNotComparable(value) === undefined;
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
