/**
 * Finds the few answers of an illegal history that contradict each other.
 *
 * Deleting a write would make a correct read look wrong. So an operation is left out by forgetting its answer: it may then have taken
 * effect at any time after its call, or never. That only allows more orders, so it creates no violation.
 */
import { encodeState } from '../node/state/encode.ts';
import type { Verdict } from './check.ts';
import { IMPOSSIBLE, type Model } from './model.ts';
import type { History, Operation } from './operation.ts';

/** In search steps. Each forgotten write can double a search, so a long history may keep answers that it doesn't need. */
const BUDGET = { search: 100_000, total: 500_000 };
const NO_CONSTANTS: ReadonlySet<object> = new Set();

type Outcome = Pick<Verdict<unknown, unknown, unknown>, 'verdict' | 'steps'>;

/** The answered operations of which none can be left out, by return. `check` judges the history with only some of its answers. */
export function neededAnswers<Input, Output, State, One extends Operation<Input, Output>>(
  model: Model<Input, Output, State>,
  history: readonly One[],
  blocked: One,
  check: (kept: readonly One[], budget: number) => Outcome,
): readonly One[] {
  let kept = history.filter((one) => one.return !== undefined).sort((a, b) => endOf(a) - endOf(b));
  let budget = BUDGET.total;
  const tryWithout = (some: readonly One[]): void => {
    if (budget <= 0) return;
    const forgotten = new Set(some);
    const rest = kept.filter((one) => !forgotten.has(one));
    if (rest.length === kept.length) return;
    const { verdict, steps } = check(rest, Math.min(budget, BUDGET.search));
    budget -= steps + history.length;
    if (verdict === 'illegal') kept = rest;
  };
  const own = kept.filter(({ id }) => id === blocked.id);
  const others = kept.filter(({ id }) => id !== blocked.id);
  const later = others.filter((one) => endOf(one) >= endOf(blocked));
  // Reads go first, because a write explains more than a read that saw it.
  const reads = others.filter(({ input }) => seemsToRead(model, input));
  tryWithout(later);
  tryWithout(reads);
  for (const one of new Set([...later, ...reads, ...others, ...own])) tryWithout([one]);
  return kept;
}

/** The history with only the answers of `kept`, and without operations that can't affect these. */
export function withOnlyAnswers<Input, Output, State>(
  model: Model<Input, Output, State>,
  history: History<Input, Output>,
  kept: History<Input, Output>,
): History<Input, Output> {
  const ids = new Set(kept.map(({ id }) => id));
  const end = kept.reduce((last, one) => Math.max(last, endOf(one)), Number.NEGATIVE_INFINITY);
  const open = history
    .filter(({ id, input, call }) => !ids.has(id) && call <= end && !isRead(model, input))
    .map(({ id, client, input, call }) => ({ id, client, input, call }));
  return kept.concat(open);
}

/** The last operation that may have changed what `one` saw. */
export function lastWriteBefore<Input, Output, State, One extends Operation<Input, Output>>(
  model: Model<Input, Output, State>,
  history: readonly One[],
  one: One,
): One | undefined {
  return history
    .filter((other) => other.id !== one.id && other.call <= endOf(one) && !seemsToRead(model, other.input))
    .sort((a, b) => a.call - b.call)
    .at(-1);
}

/** Whether the model says that the operation changes nothing, whatever it returns. */
export function isRead<Input, Output, State>(model: Model<Input, Output, State>, input: Input): boolean {
  return model.observes?.(input, undefined) === true;
}

/** Without `observes`, this guesses from the first state. No verdict depends on it. */
function seemsToRead<Input, Output, State>(model: Model<Input, Output, State>, input: Input): boolean {
  if (model.observes !== undefined) return isRead(model, input);
  const after = model.step(model.init, input, undefined);
  return after !== IMPOSSIBLE && stateKey(model, after) === stateKey(model, model.init);
}

export function stateKey<Input, Output, State>(
  model: Model<Input, Output, State>,
  state: State,
): string | number {
  return (
    model.key?.(state) ??
    encodeState(state, NO_CONSTANTS, { order: 'sorted', exact: 'the state of the model' })
  );
}

function endOf(one: Operation<unknown, unknown>): number {
  return one.return ?? Number.POSITIVE_INFINITY;
}
