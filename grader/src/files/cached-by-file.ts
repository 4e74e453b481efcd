import { statSync } from 'node:fs';

/** Reads a file again only if it has changed. Undefined for a missing file. */
export function cachedByFile<T>(read: (file: string) => T): (file: string) => T | undefined {
  const cache = new Map<string, { readonly stamp: string; readonly value: T }>();
  return (file) => {
    const stats = statSync(file, { throwIfNoEntry: false });
    if (stats === undefined) return undefined;
    const stamp = [stats.ino, stats.size, stats.mtimeMs].join();
    if (cache.get(file)?.stamp !== stamp) cache.set(file, { stamp, value: read(file) });
    return cache.get(file)?.value;
  };
}
