import type { Model } from './model.ts';
import { type History, type Operation, type Part, validateHistory } from './operation.ts';
import { type Linearized, PartSearch } from './part-search.ts';

export interface CheckOptions {
  /**
   * The maximal number of search steps for the whole history. Default: 5,000,000, which take a few seconds, and some hundred MB
   * if states are large.
   */
  readonly budget?: number;
  /** Whether to search each object separately if the model allows it. Default: `true`. */
  readonly partition?: boolean;
}

/** `steps` is the number of search steps, which is the same on every machine. */
export type Verdict<Input, Output, State> =
  | {
      readonly verdict: 'ok';
      readonly steps: number;
      readonly parts: readonly (Part<Input, Output> & {
        /** Returns a linearization of the part. It can lack operations that never returned. */
        linearization(): Linearized<Input, Output, State>[];
      })[];
    }
  | {
      readonly verdict: 'illegal';
      readonly steps: number;
      /** The first part found without a linearization. */
      readonly part: Part<Input, Output>;
      /** A legal order that has all operations that returned before `blocked`. */
      readonly prefix: readonly Linearized<Input, Output, State>[];
      /**
       * The first operation, by return, that no legal order contains. If the budget is too small to find it, one that can't follow
       * `prefix`.
       */
      readonly blocked: Operation<Input, Output>;
      /** The state after `prefix`, in which `blocked` can't return its output. */
      readonly state: State;
    }
  | {
      readonly verdict: 'unknown';
      readonly steps: number;
      /** The undecided parts. */
      readonly parts: readonly Part<Input, Output>[];
    };

const DEFAULT_BUDGET = 5_000_000;

/** The steps of each part in the first turn. */
const FIRST_TURN = 1000;
const TURN_GROWTH = 4;

/**
 * Checks whether a history is linearizable (Herlihy and Wing 1990): each operation seems to take effect at one moment between
 * its call and its return.
 *
 * - `ok`: this history is linearizable. Other runs of the system may not be.
 * - `illegal`: there is no linearization. This is a proof if calls were recorded before they happened, and returns after.
 * - `unknown`: the budget was too small to decide. Never treat it as a pass.
 *
 * Objects are searched separately if the model allows it (P-compositionality, Horn and Kroening 2015). Throws `HistoryError`,
 * `ModelError`, or `TypeError` if states can't be compared, for example because they contain functions.
 */
export function checkLinearizability<Input, Output, State>(
  model: Model<Input, Output, State>,
  history: History<Input, Output>,
  { budget = DEFAULT_BUDGET, partition = true }: CheckOptions = {},
): Verdict<Input, Output, State> {
  validateHistory(history);
  const parts = partition ? split(model, history) : [{ object: undefined, operations: history }];
  const searches: PartSearch<Input, Output, State>[] = [];
  let steps = 0;
  /** Continues a search that isn't finished. Returns whether its part is illegal. */
  const run = (search: PartSearch<Input, Output, State>, maxSteps: number) => {
    if (search.outcome === 'unknown') steps += search.run(Math.min(maxSteps, budget - steps));
    return search.outcome === 'illegal';
  };
  const illegal = (search: PartSearch<Input, Output, State>) => {
    steps += search.findBlocked(budget - steps);
    return { verdict: 'illegal', steps, ...search.violation() } as const;
  };
  for (const part of parts) {
    const search = new PartSearch(model, part);
    searches.push(search);
    if (run(search, FIRST_TURN)) return illegal(search);
  }
  // The others take turns with growing budgets, so that a hard one doesn't delay a violation in another.
  const undecided = () => searches.filter(({ outcome }) => outcome === 'unknown');
  for (let turn = FIRST_TURN * TURN_GROWTH; undecided().length > 0; turn *= TURN_GROWTH) {
    if (steps >= budget) return { verdict: 'unknown', steps, parts: undecided().map(({ part }) => part) };
    for (const search of undecided()) if (run(search, turn)) return illegal(search);
  }
  return {
    verdict: 'ok',
    steps,
    parts: searches.map((each) => ({ ...each.part, linearization: () => each.linearization() })),
  };
}

/** Splits a history by object. Returns a single part if an operation works on several objects. */
function split<Input, Output>(
  model: Model<Input, Output, unknown>,
  history: History<Input, Output>,
): Part<Input, Output>[] {
  const parts = new Map<string | number, Operation<Input, Output>[]>();
  for (const operation of history) {
    const object = model.partition?.(operation.input);
    if (object === undefined) return [{ object, operations: history }];
    const operations = parts.get(object);
    if (operations === undefined) parts.set(object, [operation]);
    else operations.push(operation);
  }
  return Array.from(parts, ([object, operations]) => ({ object, operations }));
}
