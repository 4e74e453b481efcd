/** Compares two versions of a value, and finds the parts that the later one lacks. */
import { types } from '#host/values';
import type { Past, Version } from '../graph/past.ts';
import { isHolder, snapshotOf } from '../graph/snapshots.ts';

/** A part of a value that is gone, blank or lower in another version. */
export interface Loss {
  /** They lead from the whole value to the part. */
  readonly keys: readonly unknown[];
  readonly value: unknown;
}

/** A linked list would overflow the stack. */
const MAX_DEPTH = 6;

export class Losses {
  readonly #past: Past;
  readonly #fingerprints = new Map<unknown, string>();

  constructor(past: Past) {
    this.#past = past;
  }

  between(
    earlier: Version,
    later: Version,
    keys: readonly unknown[] = [],
    seen = new Set<unknown>(),
  ): readonly Loss[] {
    const old = decoded(earlier);
    const now = decoded(later);
    if (!isHolder(old.value) || !isHolder(now.value))
      return isLoss(old.value, now.value) ? [{ keys, value: old.value }] : [];
    // A change inside a part that both versions share is a write of its own.
    if (keys.length > MAX_DEPTH || (keys.length > 0 && old.value === now.value)) return [];
    if (seen.has(old.value)) return [];
    seen.add(old.value);
    const oldEntries = this.#past.entriesOf(old);
    const entries = this.#past.entriesOf(now);
    const isList = Array.isArray(old.value);
    const isKept = isList ? this.#finderIn(entries) : () => false;
    const losses: Loss[] = [];
    for (const [key, value] of oldEntries) {
      if (Object.is(entries.get(key), value) || isKept(value)) continue;
      // The items of a list move when its length changes, so their positions can't be compared.
      const other = isList && entries.size !== oldEntries.size ? undefined : entries.get(key);
      const own = this.between(
        { value, time: old.time },
        { value: other, time: now.time },
        [...keys, key],
        seen,
      );
      for (const loss of own) losses.push(loss);
    }
    return losses;
  }

  /** Those of the `losses` of `earlier` that another version lacks too. */
  missingIn(other: Version, earlier: Version, losses: readonly Loss[]): readonly Loss[] {
    const finders = new Map<unknown, (item: unknown) => boolean>();
    return losses.filter(({ keys, value }) => {
      let old = decoded(earlier);
      let now = decoded(other);
      for (const key of keys) {
        const part = this.#past.partOf(old, [key]);
        if (Array.isArray(old.value)) {
          if (!finders.has(now.value)) finders.set(now.value, this.#finderIn(this.#past.entriesOf(now)));
          return !finders.get(now.value)?.(part.value);
        }
        old = decoded(part);
        now = decoded(this.#past.partOf(now, [key]));
      }
      return isHolder(value) && isHolder(now.value)
        ? this.between(old, now).length > 0
        : isLoss(value, now.value);
    });
  }

  /** Returns a test for whether a list has an item, or a copy of it. */
  #finderIn(list: ReadonlyMap<unknown, unknown>): (item: unknown) => boolean {
    const items = new Set(list.values());
    let copies: ReadonlySet<string> | undefined;
    return (item) => {
      if (items.has(item) || !isHolder(item)) return items.has(item);
      copies ??= new Set([...items].map((one) => this.#fingerprintOf(one)));
      return copies.has(this.#fingerprintOf(item));
    };
  }

  #fingerprintOf(value: unknown): string {
    const text = this.#fingerprints.get(value) ?? leavesOf(value).join();
    this.#fingerprints.set(value, text);
    return text;
  }
}

/** The values that code uses for "nothing". */
export function isBlank(value: unknown): boolean {
  return typeof value === 'number' ? value <= 0 : !value;
}

function isLoss(old: unknown, now: unknown): boolean {
  if (old === undefined || old === null || typeof old === 'function') return false;
  if (typeof old === 'number' && typeof now === 'number') return now < old;
  return now === undefined || (isBlank(now) && (old === 0 || !isBlank(old)));
}

/** The strings, numbers and booleans in a value. They stay the same if a node stores the value in another shape. */
export function leavesOf(value: unknown, depth = 0, seen = new Set<unknown>()): readonly string[] {
  const own = parsed(value) ?? value;
  if (!isHolder(own)) return own === undefined || Object(own) === own ? [] : [String(own)];
  if (depth > MAX_DEPTH || seen.has(own)) return [];
  seen.add(own);
  const snapshot = snapshotOf(own);
  const parts = types.isSet(own) ? snapshot.keys() : snapshot.values();
  const leaves: string[] = [];
  for (const part of parts) for (const leaf of leavesOf(part, depth + 1, seen)) leaves.push(leaf);
  return leaves;
}

function decoded({ value, time }: Version): Version {
  return { value: parsed(value) ?? value, time };
}

/** A node may store `JSON.stringify(state)`. */
export function parsed(value: unknown): unknown {
  try {
    return typeof value === 'string' && /^[[{]/.test(value) ? JSON.parse(value) : undefined;
  } catch {
    return undefined;
  }
}
