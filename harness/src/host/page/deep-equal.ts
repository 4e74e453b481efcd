/** Deep equality with the answers of Node's `isDeepStrictEqual`. The usual packages differ for `-0`, or for frozen objects. */
import type { Values } from '../contract.ts';

/** The pairs whose comparison has begun and not ended, as two entries each. */
type Open = object[];

const { getOwnPropertySymbols, getPrototypeOf, keys } = Object;
const isEnumerable = Object.prototype.propertyIsEnumerable;
const WRAPPERS = [Number, String, Boolean, BigInt, Symbol, Date];

export const isDeepStrictEqual: Values['isDeepStrictEqual'] = (a, b) => isEqual(a, b, []);

function isEqual(a: unknown, b: unknown, open: Open): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (getPrototypeOf(a) !== getPrototypeOf(b) || Array.isArray(a) !== Array.isArray(b)) return false;
  for (let at = 0; at < open.length; at += 2) if (open[at] === a && open[at + 1] === b) return true;
  open.push(a, b);
  const result = hasSameContents(a, b, open) && hasSameProperties(a, b, open);
  open.length -= 2;
  return result;
}

function hasSameProperties(a: object, b: object, open: Open): boolean {
  const names = enumerableKeys(a);
  return (
    names.length === enumerableKeys(b).length &&
    names.every((key) => isEnumerable.call(b, key) && isEqual(Reflect.get(a, key), Reflect.get(b, key), open))
  );
}

function enumerableKeys(value: object): PropertyKey[] {
  const names: PropertyKey[] = keys(value);
  for (const key of getOwnPropertySymbols(value)) if (isEnumerable.call(value, key)) names.push(key);
  return names;
}

/** Compares what is not an enumerable property. Both objects have the same prototype. */
function hasSameContents(a: object, b: object, open: Open): boolean {
  if (Array.isArray(a)) return a.length === (b as unknown[]).length;
  if (getPrototypeOf(a) === Object.prototype) return true;
  if (a instanceof Map || a instanceof Set) return hasSameMembers([...a], [...(b as typeof a)], open);
  if (a instanceof Error) return a.name === (b as Error).name && a.message === (b as Error).message;
  if (a instanceof RegExp) return String(a) === String(b) && a.lastIndex === (b as RegExp).lastIndex;
  if (a instanceof ArrayBuffer) return isEqual(new Uint8Array(a), new Uint8Array(b as ArrayBuffer), open);
  return !WRAPPERS.some((wrapper) => a instanceof wrapper) || Object.is(a.valueOf(), b.valueOf());
}

/** Whether each member of one list has its own equal member in the other. Removes those from `others`. */
function hasSameMembers(members: readonly unknown[], others: unknown[], open: Open): boolean {
  return (
    members.length === others.length &&
    members.every((member) => {
      const at = others.findIndex((other) => isEqual(member, other, open));
      if (at >= 0) others.splice(at, 1);
      return at >= 0;
    })
  );
}
