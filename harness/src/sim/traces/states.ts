/** The states of a run's nodes, as pages get them. Equal values are stored once, so a step takes only the room of its changes. */
import type { Branch, Tree } from '../../node/state/tree.ts';

/** `disk` survives a crash, and `unsynced` doesn't. */
export const SECTIONS = ['timers', 'fields', 'disk', 'unsynced'] as const;
export type Section = (typeof SECTIONS)[number];

/** A node, or an object that a check calls directly. It lacks the sections that don't apply to it. */
export type ShownState<T = Tree> = {
  readonly name: string;
  readonly status?: 'down' | 'paused' | undefined;
} & { readonly [section in Section]?: T | undefined };

/** The keys and values of a branch are indexes of earlier trees. */
export type PackedTree =
  | string
  | readonly [kind: Branch['kind'], size: number, keys: readonly number[], values: readonly number[]];

export interface States {
  readonly trees: readonly PackedTree[];
  /** Their sections are indexes of `trees`. */
  readonly nodes: readonly ShownState<number>[];
  /** All nodes after a step, as indexes of `nodes`. A step that is missing was not recorded. */
  readonly steps: Readonly<Record<number, readonly number[]>>;
}

/** The nodes after each recorded step. Equal trees are the same object. */
export function unpackStates(states: States): ReadonlyMap<number, readonly ShownState[]> {
  const trees: Tree[] = [];
  const treeAt = (index = -1): Tree => trees[index] ?? '';
  for (const packed of states.trees) {
    if (typeof packed === 'string') {
      trees.push(packed);
      continue;
    }
    const [kind, size, keys, values] = packed;
    trees.push({ kind, size, entries: keys.map((key, i) => [String(treeAt(key)), treeAt(values[i])]) });
  }
  const nodes = states.nodes.map((node) => mapSections(node, treeAt));
  return new Map(
    Object.entries(states.steps).map(([step, all]) => [Number(step), all.flatMap((at) => nodes[at] ?? [])]),
  );
}

export function mapSections<A, B>(state: ShownState<A>, convert: (section: A) => B): ShownState<B> {
  const sections: { [section in Section]?: B } = {};
  for (const section of SECTIONS) {
    const value = state[section];
    if (value !== undefined) sections[section] = convert(value);
  }
  return { name: state.name, ...(state.status && { status: state.status }), ...sections };
}

export function branchOf(entries: Branch['entries']): Branch {
  return { kind: 'object', size: entries.length, entries };
}
