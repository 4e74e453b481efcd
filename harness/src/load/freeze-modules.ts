const { freeze, getOwnPropertyDescriptor, getPrototypeOf } = Object;
const { ownKeys } = Reflect;

/** Returns everything that can be reached from `roots` through prototypes, properties and accessors. */
export function reachableFrom(roots: readonly unknown[]): ReadonlySet<unknown> {
  const found = new Set<unknown>();
  visit(roots, found, () => {});
  return found;
}

/** Freezes `values` and everything that can be reached from them, except `intrinsics` and `frozen`, so that they have no state. */
export function freezeCompletely(
  values: readonly unknown[],
  intrinsics: ReadonlySet<unknown>,
  frozen: Set<unknown>,
): void {
  visit(values, frozen, freeze, intrinsics);
}

function visit(
  roots: readonly unknown[],
  seen: Set<unknown>,
  onVisit: (value: object) => void,
  ignored?: ReadonlySet<unknown>,
): void {
  const queue = [...roots];
  while (queue.length > 0) {
    const value = queue.pop();
    if ((typeof value !== 'object' && typeof value !== 'function') || value === null) continue;
    if (seen.has(value) || ignored?.has(value) === true) continue;
    seen.add(value);
    onVisit(value);
    queue.push(getPrototypeOf(value));
    for (const key of ownKeys(value)) {
      const property = getOwnPropertyDescriptor(value, key);
      if (property === undefined) continue;
      if (property.get === undefined && property.set === undefined) queue.push(property.value);
      else queue.push(property.get, property.set);
    }
  }
}
