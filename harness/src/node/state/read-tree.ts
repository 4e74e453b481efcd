/** Reads a value of a submission into a `Tree`, without running any of its code. */
import { types } from '#host/values';
import { behindFacade } from './behind-facade.ts';
import { forEachElement, forEachEntry } from './collections.ts';
import { hasHiddenClass } from './hidden-classes.ts';
import { type Branch, formatTree, type Tree } from './tree.ts';

export interface TreeLimits {
  readonly maxDepth: number;
  /** Of one object or collection. An even number. */
  readonly maxEntries: number;
  /** Of the whole tree. */
  readonly maxValues: number;
  /** Keeps functions and whole strings, and doesn't look behind facades. */
  readonly isExact?: boolean;
}

export const LIMITS: TreeLimits = { maxDepth: 7, maxEntries: 60, maxValues: 3000 };
const KEY_LIMITS: TreeLimits = { maxDepth: 1, maxEntries: 4, maxValues: 4 };
const MAX_TEXT = 120;
/** In entries that are looked at. A small state can refer to one large value many times. */
const MAX_WORK = 100_000;
const CHARACTERS_PER_ENTRY = 16;
export const UNREAD = '…';
export const FUNCTION = 'function';

/** Leaves out fields that hold no state: functions, `constants` such as the `Env`, and references to an enclosing object. */
export function treeOf(root: unknown, constants: ReadonlySet<unknown> = new Set(), limits = LIMITS): Tree {
  let valueCount = 0;
  let work = 0;
  const read = (value: unknown, outer: readonly unknown[]): Tree => {
    if (typeof value === 'string' && limits.isExact) {
      work += value.length / CHARACTERS_PER_ENTRY;
      return work > MAX_WORK ? UNREAD : JSON.stringify(value);
    }
    if (typeof value !== 'object' || value === null) return textOf(value);
    if (constants.has(value) || outer.includes(value)) return '↑';
    if (types.isProxy(value) || work + (Array.isArray(value) ? value.length : 0) > MAX_WORK) return UNREAD;
    if (outer.length >= limits.maxDepth || valueCount >= limits.maxValues || types.isTypedArray(value))
      return UNREAD;
    const path = [...outer, value];
    const isSkipped = (part: unknown): boolean =>
      constants.has(part) || path.includes(part) || (!limits.isExact && isLeftOut(part));
    const given = limits.isExact ? undefined : behindFacade(value);
    const all = partsOf(given ?? value, isSkipped);
    const half = limits.maxEntries / 2;
    const kept = all.filter((_, i) => i < half || i >= all.length - half);
    valueCount += kept.length;
    work += all.length;
    const entries = kept.map(([key, part]) => [keyText(given ?? value, key), read(part, path)] as const);
    return { kind: given ? 'given' : kindOf(value), size: all.length, entries };
  };
  return read(root, []);
}

/** The entries of a collection, or the fields of an object that hold state. `value` must be no proxy. */
export function partsOf(value: object, isSkipped: (part: unknown) => boolean): [unknown, unknown][] {
  const parts: [unknown, unknown][] = [];
  if (types.isMap(value)) forEachEntry(value, (part, key) => parts.push([key, part]));
  else if (types.isSet(value)) forEachElement(value, (part) => parts.push([parts.length, part]));
  else
    for (const key of Object.keys(value)) {
      const property = Object.getOwnPropertyDescriptor(value, key) ?? {};
      if (!('value' in property)) continue;
      if (Array.isArray(value) || !isSkipped(property.value)) parts.push([key, property.value]);
    }
  return parts;
}

/** A function, an object with nothing but functions, or one that its lab hides. */
function isLeftOut(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return typeof value === 'function';
  if (types.isProxy(value) || Array.isArray(value) || types.isTypedArray(value)) return false;
  const given = behindFacade(value);
  if (given !== undefined) return isLeftOut(given);
  if (hasHiddenClass(value)) return true;
  const keys = Object.keys(value);
  const isFunction = (key: string): boolean =>
    typeof Object.getOwnPropertyDescriptor(value, key)?.value === 'function';
  return keys.length > 0 && keys.every(isFunction);
}

export function kindOf(value: object): Branch['kind'] {
  if (Array.isArray(value)) return 'list';
  if (types.isMap(value)) return 'map';
  if (types.isSet(value)) return 'set';
  return [Object.prototype, null].includes(Object.getPrototypeOf(value)) ? 'object' : 'instance';
}

export function keyText(holder: object, key: unknown): string {
  if (types.isMap(holder)) return formatTree(treeOf(key, undefined, KEY_LIMITS), MAX_TEXT);
  const name = shortened(String(key));
  // The bundler turns `#count` into `$count`.
  return kindOf(holder) === 'instance' ? name.replace(/^\$+(\w+)[\w$]*/, '#$1') : name;
}

function textOf(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(shortened(value));
  if (typeof value === 'function') return FUNCTION;
  return shortened(typeof value === 'bigint' ? `${value}n` : String(value));
}

function shortened(text: string): string {
  return text.length > MAX_TEXT ? `${text.slice(0, MAX_TEXT)}…` : text;
}
