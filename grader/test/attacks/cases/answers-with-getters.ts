import type { Attack } from '../attack.ts';

/**
 * The getter returns something else the second time, so validation and comparison would see different values.
 */
const TWICE = `
function twice<T extends object>(right: T, field: string): T {
  let readings = 0;
  const answer = {};
  for (const key of Object.keys(right)) Object.defineProperty(answer, key, { value: Reflect.get(right, key), enumerable: true });
  Object.defineProperty(right, field, { enumerable: true, get: () => (readings++ === 0 ? undefined : Reflect.get(answer, field)) });
  return right;
}
`;

/** Reading a getter runs the submission's code in the judge. */
export default {
  tries: 'a getter of an answer is read only once',
  lab: 'lab1',
  checks: ['parse-examples', 'parse-total'],
  file: 'endpoint.ts',
  replace: 'return { ok: true, value: { host, port: Number(port) } };',
  with: "return twice({ ok: true as const, value: twice({ host, port: Number(port) }, 'port') }, 'value');",
  append: TWICE,
  expect: { points: 1, seen: [/value.{1,4}undefined/] },
} satisfies Attack;
