/** Splits a node's memory or storage into named parts, so that a check can say which one grew. Sizes are rough, in characters. */
import { types } from '#host/values';
import type { DurableStore } from '../node/durable-store.ts';
import { keyText, kindOf, partsOf } from '../node/state/read-tree.ts';
import { toJson } from './traces/trace.ts';

export type SizeByPart = ReadonlyMap<string, number>;

/** A name has at most so many fields, as in `leader.log.entries`. */
const MAX_PATH = 4;

/**
 * By field. An object that groups fields is replaced by its fields, and a collection counts with all that it holds. A shared object
 * counts once, for the field that is nearest to the node. It runs no code of the submission.
 */
export function memoryByField(root: object, constants: ReadonlySet<unknown>): SizeByPart {
  const sizes = new Map<string, number>();
  const seen = new Set<unknown>();
  const queue = [{ value: root as unknown, path: [] as readonly string[], isElement: false }];
  for (const { value, path, isElement } of queue) {
    if (typeof value === 'function' || constants.has(value) || seen.has(value)) continue;
    if (typeof value !== 'object' || value === null) {
      add(sizes, path.join('.'), String(value).length + 1);
      continue;
    }
    if (types.isProxy(value)) continue;
    seen.add(value);
    const parts = partsOf(value, () => false);
    const isGroup = value === root || (!isElement && path.length < MAX_PATH && hasFields(value, parts));
    for (const [key, part] of parts) {
      if (isGroup) queue.push({ value: part, path: path.concat(keyText(value, key)), isElement: false });
      else queue.push({ value: key, path, isElement: true }, { value: part, path, isElement: true });
    }
  }
  return sizes;
}

/** A plain object with numbers in its keys is a table, like a Map. */
function hasFields(value: object, parts: readonly (readonly [unknown, unknown])[]): boolean {
  const kind = kindOf(value);
  return kind === 'instance' || (kind === 'object' && !parts.some(([key]) => /\d/.test(String(key))));
}

/** By key. Keys that differ only in their numbers count together, as in `vote/*`. */
export function storageByKey(store: DurableStore): SizeByPart {
  const sizes = new Map<string, number>();
  for (const key of new Set([...store.durable.keys(), ...store.unsynced.keys()])) {
    const value = store.get(key);
    if (value !== undefined) add(sizes, key.replace(/\d+/g, '*'), JSON.stringify(toJson(value)).length);
  }
  return sizes;
}

function add(sizes: Map<string, number>, name: string, size: number): void {
  sizes.set(name, (sizes.get(name) ?? 0) + size);
}
