/**
 * Finds the fields that a restart changed in the values on a disk, where one key may hold the whole state.
 *
 * A field that was never loaded has no recorded link to the disk, so this compares names and values. A wrong guess only shows
 * a less useful part of the value.
 */
import { differingKeys, differs, type Field, WHOLE } from '../../node/state/fields.ts';
import { treeOf } from '../../node/state/read-tree.ts';
import { formatParts, formatTree, type Tree } from '../../node/state/tree.ts';
import { parsed } from '../removal/losses.ts';

/** In characters, for a stored value, and for each of its parts that is shown. */
const ROOM = 36;

export class LostFields {
  /** By the name of a field: the keys of its entries that the restart changed. */
  readonly #entries: ReadonlyMap<string, ReadonlySet<string>>;
  readonly #oldValues: readonly Tree[];

  constructor(fields: readonly Field[]) {
    this.#entries = new Map(
      fields.map(({ path, values }) => [bare(path.at(-1) ?? ''), new Set(differingKeys(values).map(bare))]),
    );
    this.#oldValues = fields.flatMap(({ values }) => values.slice(0, 1));
  }

  /** Counts the signs that a key belongs to the fields. For a lost entry 2 of `votes`, `highestVote` has one, and `vote/2` has two. */
  relevanceOf(key: string, value?: unknown): number {
    const words = [key, ...key.split(/[\W_]+|(?=[A-Z])/)].map(bare);
    return [
      words.some((word) => this.#entries.has(word) || this.#entries.has(`${word}s`)),
      words.some((word) => [...this.#entries.values()].some((keys) => keys.has(word))),
      this.#namedParts(wholeTree(parsed(value) ?? value)) !== undefined,
    ].filter(Boolean).length;
  }

  /** A small value is shown whole. */
  format(key: string, value: unknown): string {
    const tree = wholeTree(value);
    if (fits(tree)) return formatTree(tree, ROOM);
    const json = parsed(value);
    if (json !== undefined) return `JSON of ${this.format(key, json)}`;
    return (
      this.#namedParts(tree) ?? this.#field(key, tree) ?? this.#equalParts(tree) ?? formatTree(tree, ROOM)
    );
  }

  #namedParts(tree: Tree): string | undefined {
    return formatParts(tree, (key, part) => this.#namedParts(part) ?? this.#field(key, part));
  }

  /** Finds a field that is stored under another name. */
  #equalParts(tree: Tree): string | undefined {
    return formatParts(tree, (_, part) =>
      this.#oldValues.some((old) => !differs([old, part])) ? formatTree(part, ROOM) : this.#equalParts(part),
    );
  }

  /** Undefined unless a field has this name. Of a large collection, it shows the first entry that the restart changed. */
  #field(name: string, tree: Tree): string | undefined {
    const keys = this.#entries.get(bare(name));
    if (keys === undefined) return undefined;
    const changed = (key: string, entry: Tree): string | undefined =>
      keys.has(bare(keyOfPair(entry) ?? key)) ? formatTree(entry, ROOM) : undefined;
    return (fits(tree) ? undefined : formatParts(tree, changed, 1)) ?? formatTree(tree, ROOM);
  }
}

/** `#votedFor` may be stored as `voted_for`. */
function bare(name: string): string {
  return name.replace(/[#$_"]/g, '').toLowerCase();
}

/** A Map is stored as a list of pairs. */
function keyOfPair(tree: Tree): string | undefined {
  if (typeof tree === 'string' || tree.kind !== 'list' || tree.size !== 2) return undefined;
  const key = tree.entries[0]?.[1];
  return typeof key === 'string' ? key : undefined;
}

function wholeTree(value: unknown): Tree {
  return treeOf(value, undefined, WHOLE);
}

function fits(tree: Tree): boolean {
  return formatTree(tree, Number.POSITIVE_INFINITY).length <= ROOM;
}
