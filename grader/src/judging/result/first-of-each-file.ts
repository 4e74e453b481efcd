const MAX_SHOWN_PER_FILE = 20;

/** The problems or warnings that a result keeps. */
export function firstOfEachFile<T extends { readonly path: string }>(
  problems: readonly T[],
  limit = MAX_SHOWN_PER_FILE,
): T[] {
  const counts = new Map<string, number>();
  return problems.filter(({ path }) => {
    const count = counts.get(path) ?? 0;
    counts.set(path, count + 1);
    return count < limit;
  });
}
