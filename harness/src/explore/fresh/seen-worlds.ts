import { Interner, keyOf } from '../tables/interner.ts';
import type { Step } from '../worlds/step.ts';

/**
 * Counts the worlds of random walks from the outside, so the style of the code doesn't matter. Two worlds differ if a node has made
 * other steps, or made them in another order. Steps without an effect don't count, and neither do repetitions.
 */
export class SeenWorlds {
  readonly #steps = new Interner<undefined>();
  readonly #worlds = new Set<string>(['']);

  get size(): number {
    return this.#worlds.size;
  }

  addRun(steps: readonly Step[]): void {
    const made = new Set<number>();
    /** By node: the ids of its steps. */
    const histories: string[] = [];
    for (const { node, event, effects } of steps) {
      if (effects.length === 0) continue;
      const id = this.#steps.id(keyOf([node, event, effects]), undefined);
      if (made.has(id)) continue;
      made.add(id);
      histories[node] = `${histories[node] ?? ''} ${id}`;
      this.#worlds.add(histories.join());
    }
  }
}
