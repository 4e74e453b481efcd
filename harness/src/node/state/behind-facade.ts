/** The page of a run shows the objects behind facades. `facade()` registers here how to reach them. */

/** By the prototype of their facades. */
export const unwrappers = new WeakMap<object, (value: object) => object | undefined>();

/** Undefined if `value` is no facade. It must be no proxy. */
export function behindFacade(value: object): object | undefined {
  return unwrappers.get(Object.getPrototypeOf(value))?.(value);
}
