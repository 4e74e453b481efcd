/**
 * A system to search. A world is a vector of 32-bit integers. Later worlds can be longer: the integers that a shorter one
 * lacks are zeros.
 */
export interface TransitionSystem {
  /** The initial worlds. */
  readonly starts: readonly Int32Array[];
  /** Finds the transitions from `world` and returns how many there are. `world` must not change until the next call. */
  enabled(world: Int32Array): number;
  /** Returns the world after the `k`-th transition. It is valid until the next call. */
  next(k: number): Int32Array;
}
