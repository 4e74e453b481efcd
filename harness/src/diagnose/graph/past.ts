/** Tells what an object contained at any time of a recorded run, from its snapshots and its writes. */
import { types } from '#host/values';
import { ownValue } from '../../sim/engine/own-value.ts';
import { isHolder, type Snapshot, type Snapshots, snapshotOf } from './snapshots.ts';
import { ALL, GONE, PART, type Write, type Writes } from './writes.ts';

/** A value as it was at a time. */
export interface Version {
  readonly value: unknown;
  readonly time: number;
}

export class Past {
  readonly #snapshots: Snapshots;
  readonly #writes: Writes;

  constructor(snapshots: Snapshots, writes: Writes) {
    this.#snapshots = snapshots;
    this.#writes = writes;
  }

  /** The part of a value that these keys lead to. */
  partOf({ value, time }: Version, keys: readonly unknown[]): Version {
    return { value: keys.reduce((holder, key) => this.#entry(holder, key, time), value), time };
  }

  /** The keys of an array are strings, as in the record of writes. */
  entriesOf({ value, time }: Version): ReadonlyMap<unknown, unknown> {
    if (!isHolder(value)) return new Map();
    const { initial, after } = this.#snapshots;
    const writes = this.#writes.before(value, time);
    const last = writes.findLast(({ by }) => after.has(by));
    const snapshot = (last && after.get(last.by)) ?? initial.get(value) ?? snapshotOf(value);
    const entries = new Map<unknown, unknown>(
      'size' in snapshot ? snapshot : snapshot.map((item, i) => [String(i), item]),
    );
    for (const write of writes.slice(last ? writes.lastIndexOf(last) + 1 : 0)) {
      if (write.value === GONE) entries.delete(write.key);
      else if (write.key !== ALL) entries.set(write.key, writtenBy(write));
    }
    return entries;
  }

  #entry(holder: unknown, key: unknown, time: number): unknown {
    if (!isHolder(holder)) return undefined;
    const { initial, after } = this.#snapshots;
    const own = this.#writes.last(holder, key, time);
    // `push(...items)` is recorded as a write of the length.
    const growth = Array.isArray(holder) ? this.#writes.last(holder, 'length', time) : undefined;
    const write = growth !== undefined && growth.by.end > (own?.by.end ?? -1) ? growth : own;
    const snapshot = write === undefined ? initial.get(holder) : after.get(write.by);
    if (snapshot !== undefined) return entryIn(snapshot, key);
    return write === undefined ? currentEntry(holder, key) : writtenBy(write);
  }
}

function writtenBy({ holder, value }: Write): unknown {
  if (value === GONE || value === PART) return undefined;
  return types.isSet(holder) ? true : value;
}

function entryIn(snapshot: Snapshot, key: unknown): unknown {
  if ('size' in snapshot) return snapshot.get(key);
  return typeof key === 'string' ? snapshot[Number(key)] : undefined;
}

function currentEntry(holder: object, key: unknown): unknown {
  if (types.isMap(holder)) return Map.prototype.get.call(holder, key);
  if (types.isSet(holder)) return Set.prototype.has.call(holder, key) || undefined;
  return typeof key === 'string' ? ownValue(holder, key) : undefined;
}
