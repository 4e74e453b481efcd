/**
 * Puts several states side by side, with a row for each field.
 *
 * An object that groups fields, such as an acceptor, is replaced by its fields. If the short texts of a row would hide a
 * difference, the row shows the first entry that differs.
 */
import { isDeepStrictEqual } from 'node:util';
import * as z from 'zod';
import type { TreeLimits } from './read-tree.ts';
import { type Branch, formatTree, hasNamedFields, type Tree } from './tree.ts';

/** It has a value for each state, or only one if they are equal. */
export const FieldRow = z.object({ name: z.string(), values: z.array(z.string()).readonly() });
export type FieldRow = z.infer<typeof FieldRow>;

export interface Field {
  readonly path: readonly string[];
  readonly values: readonly Tree[];
}

/** For trees that are compared, and so must lack nothing. */
export const WHOLE: TreeLimits = { maxDepth: 12, maxEntries: 20_000, maxValues: 200_000 };

const MAX_PATH = 3;
/** In characters, for all values of a row and for a single one. */
const ROW_ROOM = 72;
const VALUE_ROOM = { min: 10, max: 36 };

export function fieldsOf(states: readonly Tree[], path: readonly string[] = []): readonly Field[] {
  if (path.length > 0 && (path.length === MAX_PATH || !isGroup(states))) return [{ path, values: states }];
  return keysOf(states).flatMap((key) => fieldsOf(entriesAt(states, key), [...path, key]));
}

export function differs(values: readonly Tree[]): boolean {
  return values.some((value) => !isDeepStrictEqual(value, values[0]));
}

export function rowOf(name: string, values: readonly Tree[]): FieldRow {
  const shown = differs(values) ? values : values.slice(0, 1);
  const room = Math.max(VALUE_ROOM.min, Math.min(VALUE_ROOM.max, Math.floor(ROW_ROOM / shown.length)));
  const texts = shown.map((value) => formatTree(value, room));
  const key = differs(texts) ? undefined : keysOf(shown).find((one) => differs(entriesAt(shown, one)));
  if (key === undefined) return { name, values: texts };
  return rowOf(/^[#$_a-z]/i.test(key) ? `${name}.${key}` : `${name}[${key}]`, entriesAt(shown, key));
}

export function entriesAt(trees: readonly Tree[], key: string): readonly Tree[] {
  return trees.map((tree) => entriesOf(tree).find(([own]) => own === key)?.[1] ?? 'undefined');
}

/** Instances of a class, or plain objects with the same named fields. */
function isGroup(trees: readonly Tree[]): boolean {
  const keyCount = keysOf(trees).length;
  const isRecord = (tree: Branch): boolean => keyCount > 0 && tree.size === keyCount && hasNamedFields(tree);
  return trees.every((tree) => typeof tree !== 'string' && (tree.kind === 'instance' || isRecord(tree)));
}

function keysOf(trees: readonly Tree[]): readonly string[] {
  return [...new Set(trees.flatMap((tree) => entriesOf(tree).map(([key]) => key)))];
}

function entriesOf(tree: Tree): Branch['entries'] {
  return typeof tree === 'string' ? [] : tree.entries;
}
