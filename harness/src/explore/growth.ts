import { types } from '#host/values';
import { type Step as PathStep, renderPath } from '../node/state/path.ts';

/** A field that grew along a path. */
export interface Growth {
  /** A JavaScript expression, such as `node.seen.size`. */
  readonly path: string;
  readonly from: number;
  readonly to: number;
  readonly valueCount: number;
}

const MAX_DEPTH = 4;

/** A field with fewer distinct values is not reported: every counter grows a little. */
const MIN_VALUES = 5;

/**
 * Finds the field that grew most along the states of one node: a number, or the size of a Map, Set, array or string, that
 * never decreased.
 */
export function findGrowth(states: readonly (object | undefined)[]): Growth | undefined {
  const series = new Map<string, number[]>();
  for (const node of states) {
    if (node !== undefined) measure(node, [], series);
  }
  let largest: Growth | undefined;
  for (const [path, values] of series) {
    const valueCount = new Set(values).size;
    const isGrowing = values.every((value, i) => i === 0 || value >= (values[i - 1] as number));
    if (!isGrowing || valueCount < MIN_VALUES || valueCount <= (largest?.valueCount ?? 0)) continue;
    largest = { path, from: values[0] as number, to: values.at(-1) as number, valueCount };
  }
  return largest;
}

function measure(value: unknown, steps: readonly PathStep[], series: Map<string, number[]>): void {
  if (types.isProxy(value)) return;
  const size = sizeOf(value);
  if (size !== undefined) {
    const path = renderPath('node', size.field === undefined ? steps : [...steps, size.field]);
    const known = series.get(path);
    if (known === undefined) series.set(path, [size.value]);
    else known.push(size.value);
  }
  if (typeof value !== 'object' || value === null || steps.length === MAX_DEPTH) return;
  if (size !== undefined || Object.isFrozen(value)) return;
  // Descriptors, because a getter would run code of the submission.
  for (const name of Object.getOwnPropertyNames(value)) {
    measure(Object.getOwnPropertyDescriptor(value, name)?.value, [...steps, name], series);
  }
}

function sizeOf(value: unknown): { readonly field?: string; readonly value: number } | undefined {
  if (typeof value === 'number') return Number.isFinite(value) ? { value } : undefined;
  if (typeof value === 'string' || Array.isArray(value)) return { field: 'length', value: value.length };
  // A subclass can have a `size` of its own.
  if (types.isMap(value)) return { field: 'size', value: Reflect.get(Map.prototype, 'size', value) };
  if (types.isSet(value)) return { field: 'size', value: Reflect.get(Set.prototype, 'size', value) };
  return undefined;
}
