/** Visits a genuine Map in insertion order, whatever the submission did to iterators. */
export const forEachEntry: (
  map: ReadonlyMap<unknown, unknown>,
  visit: (value: unknown, key: unknown) => void,
) => void = Function.prototype.call.bind(Map.prototype.forEach);

/** Visits a genuine Set in insertion order, whatever the submission did to iterators. */
export const forEachElement: (set: ReadonlySet<unknown>, visit: (element: unknown) => void) => void =
  Function.prototype.call.bind(Set.prototype.forEach);
