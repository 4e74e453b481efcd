/** Maps old names of fields to today's. */
export type Names = Readonly<Record<string, string>>;

/** `T`, or `T` with old names for some fields. */
export type WithOldNames<T, N extends Names> =
  | T
  | (Omit<T, N[keyof N]> & Partial<T> & { readonly [Old in keyof N]?: T[N[Old] & keyof T] });

/** Gives the fields of `value` today's names. */
export function renamed<T>(value: object, names: Names): T {
  const old = Object.entries(names).filter(([name]) => Object.keys(value).includes(name));
  if (old.length === 0) return value as T;
  const copy: Record<string, unknown> = { ...value };
  for (const [name, current] of old) {
    copy[current] = copy[name];
    delete copy[name];
  }
  return copy as T;
}

/** A copy whose fields can also be read by their old names. These aren't enumerable, so they are never stored or printed. */
export function withAliases<T extends object>(value: T, names: Names): T {
  const copy = { ...value };
  for (const [name, current] of Object.entries(names))
    Object.defineProperty(copy, name, { value: Reflect.get(value, current), enumerable: false });
  return copy;
}
