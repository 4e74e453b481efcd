/**
 * Records the states of a run for its page.
 *
 * Reading a node takes longer than most steps, so a long run keeps only some: those that the report shows, and the last
 * ones. Each of the two groups has a budget of values to read. A step is recorded if the rest of its group would fit that
 * budget, judged by the largest node so far. So the steps nearest to the failure are the last to be left out.
 */
import type { DurableStore } from '../../node/durable-store.ts';
import { treeOf } from '../../node/state/read-tree.ts';
import type { Tree } from '../../node/state/tree.ts';
import { mapSections, type PackedTree, type ShownState, type States } from './states.ts';

const MAX_VALUES_OF_SHOWN = 200_000;
const MAX_VALUES_OF_LAST = 50_000;
/** As JSON: a third of a page. Half of it is reserved for the steps that are shown. */
const MAX_CHARACTERS = 1_000_000;

export class StateRecorder {
  readonly #texts = new Map<string, number>();
  /** Branches and nodes, by their JSON. */
  readonly #indexes = new Map<string, number>();
  readonly #trees: PackedTree[] = [];
  readonly #nodes: ShownState<number>[] = [];
  readonly #steps = new Map<number, readonly number[]>();
  /** For each step that is shown: how many follow it. */
  readonly #shownAfter: ReadonlyMap<number, number>;
  readonly #lastStep: number | undefined;
  #characters = 0;
  #valueCount = 0;
  #maxValuesOfNode = 0;

  /** The run ends with the last of `shown`. Without them, it is recorded from its start until the budget is spent. */
  constructor(shown: Iterable<number> = []) {
    const lastFirst = [...shown].sort((a, b) => b - a);
    this.#shownAfter = new Map(lastFirst.map((step, i) => [step, i]));
    this.#lastStep = lastFirst[0];
  }

  get states(): States {
    return { trees: this.#trees, nodes: this.#nodes, steps: Object.fromEntries(this.#steps) };
  }

  shouldRecord(step: number): boolean {
    // The changes of a step need the state before it.
    const shownAfter = this.#shownAfter.get(step + 1) ?? this.#shownAfter.get(step);
    if (shownAfter !== undefined) return shownAfter * this.#maxValuesOfNode <= MAX_VALUES_OF_SHOWN;
    if (this.#characters > MAX_CHARACTERS / 2) return false;
    if (this.#lastStep === undefined) return this.#valueCount <= MAX_VALUES_OF_LAST;
    return Math.abs(this.#lastStep - step) * this.#maxValuesOfNode <= MAX_VALUES_OF_LAST;
  }

  /** Records `all` nodes after a step. If the step before it is recorded, only those that may have `changed` are read. */
  add<T>(step: number, all: readonly T[], read: (node: T) => ShownState, changed: readonly T[] = all): void {
    if (this.#characters > MAX_CHARACTERS) return;
    const before = this.#steps.get(step - 1);
    const after = all.map((node, i) => {
      const known = changed.includes(node) ? undefined : before?.[i];
      return known ?? this.#packNode(read(node));
    });
    this.#steps.set(step, after);
    this.#characters += `"${step}":[${after}],`.length;
  }

  #packNode(state: ShownState): number {
    const before = this.#valueCount;
    const packed = mapSections(state, (tree) => this.#packTree(tree));
    this.#maxValuesOfNode = Math.max(this.#maxValuesOfNode, this.#valueCount - before);
    return this.#indexIn(this.#nodes, packed);
  }

  #packTree(tree: Tree): number {
    if (typeof tree === 'string') return this.#indexIn(this.#trees, tree);
    const { kind, size, entries } = tree;
    this.#valueCount += 1 + size;
    const keys = entries.map((entry) => this.#packTree(entry[0]));
    const values = entries.map((entry) => this.#packTree(entry[1]));
    return this.#indexIn(this.#trees, [kind, size, keys, values]);
  }

  /** Appends a value unless an equal one is there. */
  #indexIn<T>(list: T[], value: T): number {
    const indexes = typeof value === 'string' ? this.#texts : this.#indexes;
    const key = typeof value === 'string' ? value : JSON.stringify(value);
    const known = indexes.get(key);
    if (known !== undefined) return known;
    indexes.set(key, list.length);
    this.#characters += key.length;
    return list.push(value) - 1;
  }
}

export function storageOf({ durable, unsynced }: DurableStore): Pick<ShownState, 'disk' | 'unsynced'> {
  return { disk: treeOf(Object.fromEntries(durable)), unsynced: treeOf(Object.fromEntries(unsynced)) };
}
