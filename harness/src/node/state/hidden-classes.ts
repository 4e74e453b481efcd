/** Objects that a lab gives to a node, and whose state means nothing to its author, such as a scripted election. */
import { types } from '#host/values';

const prototypes = new WeakSet<object>();

/** Pages leave out the fields that hold an instance of this class or of a subclass, also behind a facade. */
export function hideClass(hidden: abstract new (...args: never) => object): void {
  prototypes.add(hidden.prototype as object);
}

/** Unlike `instanceof`, it runs no code of a submission. */
export function hasHiddenClass(value: object): boolean {
  for (let at: object | null = value; at !== null && !types.isProxy(at); at = Object.getPrototypeOf(at))
    if (prototypes.has(at)) return true;
  return false;
}
