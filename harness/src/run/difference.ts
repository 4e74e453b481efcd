/** Finds where two values differ. It compares the whole values, and formats only the place that it finds. */
import { equals, iterableEquality } from '@vitest/expect';
import { formatValue, isRecord, MAX_VALUE_CHARS } from '../checks/format-value.ts';
import type { Difference } from './failure.ts';

type Place = Pick<Difference, 'item' | 'path'>;

/** A cycle in both values would never end. */
const MAX_DEPTH = 100;
/** Matching the items of two lists takes quadratic time. */
const MAX_MATCHED_ITEMS = 200;
/** A sparse array can be far too long to copy. */
const MAX_EXTRA_ITEMS = 10_000;
const CONTEXT_CHARS = 20;

/** The first difference between two values that a check didn't accept as equal. Its two texts are never the same. */
export function differenceOf(expected: unknown, received: unknown): Difference {
  return differenceAt({ path: '' }, expected, received, 0);
}

/** Both values as texts. If shortening makes them the same, each also gets its side of the difference. */
export function formatBoth(
  expected: unknown,
  received: unknown,
  difference: Difference,
): { readonly expected: string; readonly received: string } {
  const texts = { expected: formatValue(expected), received: formatValue(received) };
  if (texts.expected !== texts.received) return texts;
  if (difference.kind === 'lookalike') return { ...texts, received: `${texts.received} (another one)` };
  const place = [difference.item, difference.path].filter(Boolean).join(', ');
  if (difference.kind === 'changed' && place === '')
    return { expected: difference.expected ?? '', received: difference.received ?? '' };
  const side = (text: string = 'nothing'): string => ` (with ${text}${place && ` at ${place}`})`;
  return {
    expected: texts.expected + side(difference.expected),
    received: texts.received + side(difference.received),
  };
}

function isEqual(a: unknown, b: unknown): boolean {
  return Object.is(a, b) || equals(a, b, [iterableEquality]);
}

function differenceAt(place: Place, expected: unknown, received: unknown, depth: number): Difference {
  const inner = depth < MAX_DEPTH ? differenceInside(place, expected, received, depth + 1) : undefined;
  if (inner !== undefined) return inner;
  const texts = { expected: formatValue(expected), received: formatValue(received) };
  if (texts.expected !== texts.received) return { kind: 'changed', ...place, ...texts };
  if (
    depth < MAX_DEPTH &&
    expected instanceof Error &&
    received instanceof Error &&
    expected.message !== received.message
  )
    return differenceAt(
      { ...place, path: pathTo(place, 'message') },
      expected.message,
      received.message,
      depth + 1,
    );
  if (typeOf(expected) === typeOf(received)) return { kind: 'lookalike', ...place, received: texts.received };
  return {
    kind: 'changed',
    ...place,
    expected: `${typeOf(expected)} ${texts.expected}`,
    received: `${typeOf(received)} ${texts.received}`,
  };
}

/** Such as `Array` or `Uint8Array`. */
function typeOf(value: unknown): string {
  return Object.prototype.toString.call(value).slice('[object '.length, -1);
}

/** Returns `undefined` if the values are best shown as they are. */
function differenceInside(
  place: Place,
  expected: unknown,
  received: unknown,
  depth: number,
): Difference | undefined {
  if (typeof expected === 'string' && typeof received === 'string')
    return inStrings(place, expected, received);
  if (isRecord(expected) && isRecord(received)) return inRecords(place, expected, received, depth);
  if (isList(expected) && isList(received))
    return received.length > expected.length + MAX_EXTRA_ITEMS
      ? differenceAt({ ...place, path: pathTo(place, 'length') }, expected.length, received.length, depth)
      : inLists(place, itemsOf(expected), itemsOf(received), depth);
  const areMaps = expected instanceof Map && received instanceof Map;
  if (areMaps || (expected instanceof Set && received instanceof Set)) {
    const missing = unmatched(itemsOf(expected), itemsOf(received));
    const extra = unmatched(itemsOf(received), itemsOf(expected));
    if (missing.length > 0 && extra.length > 0 && isShort(expected) && isShort(received)) return undefined;
    return missingOrExtra(place, missing, extra);
  }
  return undefined;
}

function isList(value: unknown): value is readonly unknown[] | Uint8Array {
  return Array.isArray(value) || value instanceof Uint8Array;
}

/** A copy that doesn't use the collection's own iterator, which may never end. */
function itemsOf(
  collection: readonly unknown[] | Uint8Array | Map<unknown, unknown> | Set<unknown>,
): readonly unknown[] {
  if (collection instanceof Map) return [...Map.prototype.entries.call(collection)];
  if (collection instanceof Set) return [...Set.prototype.values.call(collection)];
  return Array.from({ length: collection.length }, (_, i) => collection[i]);
}

function isShort(value: unknown): boolean {
  return formatValue(value).length < MAX_VALUE_CHARS;
}

function inStrings(place: Place, expected: string, received: string): Difference | undefined {
  if (expected === received || (isShort(expected) && isShort(received))) return undefined;
  let same = 0;
  while (expected[same] === received[same]) same++;
  const start = Math.max(0, same - CONTEXT_CHARS);
  const end = same + CONTEXT_CHARS;
  return {
    kind: 'changed',
    ...place,
    path: pathTo(place, `slice(${start}, ${end})`),
    expected: formatValue(expected.slice(start, end)),
    received: formatValue(received.slice(start, end)),
  };
}

/** If several fields differ, it is another value altogether. That is shown whole, if it is short enough. */
function inRecords(
  place: Place,
  expected: Readonly<Record<string, unknown>>,
  received: Readonly<Record<string, unknown>>,
  depth: number,
): Difference | undefined {
  const keys = new Set([...Object.keys(expected), ...Object.keys(received)]);
  const [key, other] = [...keys].filter((one) => !isEqual(expected[one], received[one]));
  if (key === undefined || (other !== undefined && isShort(expected) && isShort(received))) return undefined;
  return differenceAt({ ...place, path: pathTo(place, key) }, expected[key], received[key], depth);
}

function pathTo({ path }: Place, key: string): string {
  return path === '' ? key : `${path}.${key}`;
}

function inLists(
  place: Place,
  expected: readonly unknown[],
  received: readonly unknown[],
  depth: number,
): Difference | undefined {
  const shorter = Math.min(expected.length, received.length);
  let start = 0;
  while (start < shorter && isEqual(expected[start], received[start])) start++;
  let tail = 0;
  while (start + tail < shorter && isEqual(expected.at(-1 - tail), received.at(-1 - tail))) tail++;
  const due = expected.slice(start, expected.length - tail);
  const given = received.slice(start, received.length - tail);
  if (due.length === 0 || given.length === 0) return missingOrExtra(place, due, given);
  if (Math.max(due.length, given.length) <= MAX_MATCHED_ITEMS) {
    const missing = unmatched(due, given);
    const extra = unmatched(given, due);
    const texts = { expected: formatValue(due[0]), received: formatValue(given[0]) };
    if (missing.length + extra.length === 0 && texts.expected !== texts.received)
      return { kind: 'order', ...place, ...texts };
    const found = missing.length > 0 && extra.length > 0 ? undefined : missingOrExtra(place, missing, extra);
    if (found !== undefined) return found;
  }
  const isOutermost = place.item === undefined && place.path === '';
  const inner = isOutermost
    ? { item: nameOfItem(expected, received, start), path: '' }
    : { ...place, path: `${place.path}[${start}]` };
  return differenceAt(inner, due[0], given[0], depth);
}

/** The `items` that have no equal among `others`. Each of those is matched once. */
function unmatched(items: readonly unknown[], others: readonly unknown[]): readonly unknown[] {
  const left = [...others];
  return items.filter((item) => {
    const at = left.findIndex((other) => isEqual(item, other));
    if (at >= 0) left.splice(at, 1);
    return at < 0;
  });
}

function missingOrExtra(
  place: Place,
  missing: readonly unknown[],
  extra: readonly unknown[],
): Difference | undefined {
  if (missing.length > 0)
    return { kind: 'missing', ...place, expected: formatValue(missing[0]), count: missing.length };
  if (extra.length > 0)
    return { kind: 'extra', ...place, received: formatValue(extra[0]), count: extra.length };
  return undefined;
}

/** `the one with slot 5`, if a number tells the items apart and is right in this one. Otherwise `item 2`, counted from 1. */
function nameOfItem(expected: readonly unknown[], received: readonly unknown[], index: number): string {
  const fieldOf = (item: unknown, key: string): unknown => (isRecord(item) ? item[key] : undefined);
  const item = expected[index];
  const name = Object.entries(isRecord(item) && expected.length > 1 ? item : {}).find(
    ([key, value]) =>
      typeof value === 'number' &&
      value === fieldOf(received[index], key) &&
      new Set(expected.map((one) => fieldOf(one, key))).size === expected.length,
  );
  return name === undefined ? `item ${index + 1}` : `the one with ${name[0]} ${name[1]}`;
}
