const MAX_ENTRIES = 20_000;

/** Returns a function that computes the value of each key once. Temporal is slow, and students share most of their dates. */
export function timeCache<T>(): (key: string, compute: () => T) => T {
  const values = new Map<string, T>();
  return (key, compute) => {
    const known = values.get(key);
    if (known !== undefined) return known;
    if (values.size === MAX_ENTRIES) values.clear();
    const value = compute();
    values.set(key, value);
    return value;
  };
}
