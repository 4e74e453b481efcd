import type { NodeSystem } from './worlds/node-system.ts';
import type { Step } from './worlds/step.ts';

/**
 * Finds the steps between consecutive worlds. A search keeps only the predecessor of each world, which saves memory.
 */
export function stepsAlong(system: NodeSystem, worlds: readonly Int32Array[]): readonly Step[] {
  return worlds
    .slice(1)
    .map((after, i) => system.describe(transitionBetween(system, worlds[i] as Int32Array, after)));
}

/** Returns the number of the transition that leads from one world to the next. */
export function transitionBetween(system: NodeSystem, before: Int32Array, after: Int32Array): number {
  const count = system.enabled(before);
  for (let k = 0; k < count; k++) if (isSame(system.next(k), after)) return k;
  throw new Error('Internal error: no step leads from one world of the path to the next');
}

/** Worlds can have different lengths: missing integers are zeros. */
function isSame(one: Int32Array, other: Int32Array): boolean {
  const length = Math.max(one.length, other.length);
  for (let i = 0; i < length; i++) if ((one[i] ?? 0) !== (other[i] ?? 0)) return false;
  return true;
}
