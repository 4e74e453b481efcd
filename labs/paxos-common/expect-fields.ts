import { expect } from 'harness/author';

/** Like `expect`, for a submission's answer: fields that the expected value lacks do no harm, at any depth. */
export function expectFields(answer: unknown, note: string): { toEqual(expected: unknown): void } {
  return { toEqual: (expected) => expect(withoutExtraFields(answer, expected), note).toEqual(expected) };
}

function withoutExtraFields(value: unknown, expected: unknown): unknown {
  if (Array.isArray(value))
    return Array.isArray(expected)
      ? Array.from(value, (one, i) => withoutExtraFields(one, expected[i]))
      : value;
  if (!isObject(value) || !isObject(expected) || Array.isArray(expected)) return value;
  return Object.fromEntries(
    Object.entries(expected).map(([name, field]) => [
      name,
      withoutExtraFields(Reflect.get(value, name), field),
    ]),
  );
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
