/** Finds the rows of a term's tables by their keys. */
import { groupBy } from 'harness/trace';

export { groupBy };

/** Returns a function that finds the rows of a lab and owner, ignoring the case of the owner. */
export function byOwner<T extends { readonly lab: string; readonly owner: string }>(
  rows: readonly T[],
): (lab: string, owner: string) => readonly T[] {
  const labs = new Map(
    [...groupBy(rows, ({ lab }) => lab)].map(([lab, own]) => [
      lab,
      groupBy(own, ({ owner }) => owner.toLowerCase()),
    ]),
  );
  return (lab, owner) => labs.get(lab)?.get(owner.toLowerCase()) ?? [];
}

/** Returns a function that finds the rows of a student. */
export function byLogin<T extends { readonly login: string }>(
  rows: readonly T[],
): (login: string) => readonly T[] {
  const groups = groupBy(rows, ({ login }) => login);
  return (login) => groups.get(login) ?? [];
}

/** Computes a value when it is first needed. */
export function once<T>(compute: () => T): () => T {
  let result: { readonly value: T } | undefined;
  return () => {
    result ??= { value: compute() };
    return result.value;
  };
}

type Find<T> = (keys: readonly string[]) => T[];

/** Returns a function that finds the rows with any of some keys, in their order. */
export function indexOf<T>(rows: readonly T[], keysOf: (row: T) => readonly string[]): Find<T> {
  const groups = groupBy(
    rows.flatMap((row, place) => keysOf(row).map((key) => ({ key, row, place }))),
    ({ key }) => key,
  );
  return (keys) => {
    const found = keys.flatMap((key) => groups.get(key) ?? []).sort((a, b) => a.place - b.place);
    return [...new Set(found.map(({ row }) => row))];
  };
}
