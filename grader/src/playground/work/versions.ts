/** The versions of a visitor's work in the browser's storage. Each has its own key, and is written once. */
import * as z from 'zod';
import type { Change } from './changes.ts';

const SCHEMA = 'lab-work/12';

/** What we use of `localStorage`. */
export interface Store {
  readonly length: number;
  key(index: number): string | null;
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
  removeItem(key: string): void;
}

export interface Version {
  readonly key: string;
  /** Higher than that of each version that its tab knew. Clocks can go back, so `time` is only shown. */
  readonly order: number;
  readonly time: number;
  readonly changes: readonly Change[];
}

/** Stored text that is damaged, or that a later site wrote. It is left alone. */
export interface Unreadable {
  readonly key: string;
  readonly text: string;
}

const Path = z.string().refine((path) => path.split(/[/\\]/).every((part) => !/^\.{0,2}$/.test(part)));
const Stored = z.strictObject({
  schema: z.literal(SCHEMA),
  order: z.int(),
  time: z.int().min(0).max(8.64e15),
  changes: z.array(z.strictObject({ path: Path, text: z.string().nullable(), base: z.string().nullable() })),
});

/** The beginning of a lab's keys. Sites share the storage of their origin, and `site` tells them apart. */
export function prefixOf(kind: 'work' | 'check', site: string, folder: string): string {
  return `lab-${kind}:${JSON.stringify([site, folder])}:`;
}

/** A key that no other tab writes. `randomUUID` doesn't exist on a site without HTTPS. */
export function newKey(prefix: string): string {
  return prefix + crypto.getRandomValues(new Uint32Array(3)).join('-');
}

export function keysOf(store: Store, prefix: string): string[] {
  const keys = Array.from({ length: store.length }, (_, index) => store.key(index) ?? '');
  return keys.filter((key) => key.startsWith(prefix));
}

export function writeVersion(store: Store, { key, order, time, changes }: Version): void {
  store.setItem(key, JSON.stringify({ schema: SCHEMA, order, time, changes }));
}

export function newestFirst(a: Version, b: Version): number {
  return b.order - a.order || (a.key < b.key ? 1 : -1);
}

/** Reads the versions of a lab, newest first. Those in `known` are not parsed again. */
export function readVersions(
  store: Store,
  prefix: string,
  known: readonly Version[] = [],
): { readonly versions: Version[]; readonly unreadable: Unreadable[] } {
  const versions: Version[] = [];
  const unreadable: Unreadable[] = [];
  for (const key of keysOf(store, prefix)) {
    const version = known.find((one) => one.key === key);
    if (version !== undefined) {
      versions.push(version);
      continue;
    }
    const text = store.getItem(key);
    if (text === null) continue;
    const stored = parse(text);
    if (stored === undefined) unreadable.push({ key, text });
    else versions.push({ key, ...stored });
  }
  return { versions: versions.sort(newestFirst), unreadable };
}

function parse(text: string): Omit<Version, 'key'> | undefined {
  try {
    return Stored.parse(JSON.parse(text));
  } catch {
    return undefined;
  }
}
