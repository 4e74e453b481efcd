/**
 * Tests of values in a browser, which has no exact ones. A submission could deceive them with a changed prototype, but a page gives no
 * official points.
 */
import type { Values } from '../contract.ts';

export { isDeepStrictEqual } from './deep-equal.ts';

/** A browser can't tell a proxy from its target. Submissions can't create any, so it is enough to know those of the harness. */
const proxies = new WeakSet<object>();

export const createProxy: Values['createProxy'] = (target, handler) => {
  const proxy = new Proxy(target, handler);
  proxies.add(proxy);
  return proxy;
};

const isProxy = (value: unknown): boolean => proxies.has(value as object);
/** Older browsers lack it. */
const isError: ((value: unknown) => boolean) | undefined = Reflect.get(Error, 'isError');

/** The getter `size` throws for an object that only inherits from a collection. */
function hasSize(prototype: object, value: object): boolean {
  try {
    Reflect.get(prototype, 'size', value);
    return true;
  } catch {
    return false;
  }
}

export const types: Values['types'] = {
  isProxy,
  isMap: (value): value is Map<unknown, unknown> => value instanceof Map && hasSize(Map.prototype, value),
  isSet: (value): value is Set<unknown> => value instanceof Set && hasSize(Set.prototype, value),
  isPromise: (value): value is Promise<unknown> => value instanceof Promise && !isProxy(value),
  isNativeError: (value): value is Error => isError?.(value) ?? (value instanceof Error && !isProxy(value)),
  isTypedArray: (value): value is NodeJS.TypedArray =>
    ArrayBuffer.isView(value) && !(value instanceof DataView),
};
