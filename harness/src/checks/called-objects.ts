import { treeOf } from '../node/state/read-tree.ts';
import type { StateRecorder } from '../sim/traces/state-recorder.ts';

/** More don't fit side by side. */
const MAX_OBJECTS = 5;

/** The objects of the submission that a check has made or called most recently, by their names in its log. */
export class CalledObjects {
  readonly #objects = new Map<string, object>();

  add(name: string, instance: object): void {
    this.#objects.delete(name);
    this.#objects.set(name, instance);
    if (this.#objects.size <= MAX_OBJECTS) return;
    const [oldest = ''] = this.#objects.keys();
    this.#objects.delete(oldest);
  }

  /** Records the fields of the `involved` ones as the state after call number `step`. */
  record(step: number, recorder: StateRecorder, involved: ReadonlySet<string> | undefined): void {
    const names = [...this.#objects.keys()].filter((name) => involved?.has(name) ?? true).sort();
    recorder.add(step, names, (name) => ({ name, fields: treeOf(this.#objects.get(name)) }));
  }
}
