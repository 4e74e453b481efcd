/**
 * Judges histories in which a request can have several answers. If it changes the state, it does so once, before its first answer, and
 * all its answers fit that moment. Otherwise each answer may have its own moment.
 */
import { type CheckOptions, checkLinearizability, type Verdict } from './check.ts';
import { isRead, stateKey } from './conflict.ts';
import { IMPOSSIBLE, type Model } from './model.ts';
import type { Operation } from './operation.ts';

/** An operation with one of its answers, or without any. All answers to a request have its `id`. */
export interface Answered<Input, Output> extends Operation<Input, Output> {
  /** The answer says that the operation never takes effect. */
  readonly hasFailed?: boolean;
}

export interface Judgement<State> extends Pick<Verdict<unknown, unknown, State>, 'verdict' | 'steps'> {
  /** Of an illegal history: the time of the answer at which the search got stuck, and the state there. */
  readonly stuck?: { readonly at: number | undefined; readonly state: State };
}

/**
 * Pairs of answers to one request, of which the model says that only one always leaves the state as it is. They can both be right, so they
 * only serve to name a violation that the search has found.
 */
export function oppositeAnswers<Input, Output, State>(
  model: Model<Input, Output, State>,
  answers: readonly Answered<Input, Output>[],
): readonly (readonly [Answered<Input, Output>, Answered<Input, Output>])[] {
  const firsts = new Map<string | number, Answered<Input, Output>>();
  const pairs: [Answered<Input, Output>, Answered<Input, Output>][] = [];
  for (const one of answers.filter(({ hasFailed }) => !hasFailed)) {
    const first = firsts.get(one.id);
    if (first === undefined) firsts.set(one.id, one);
    else if (model.observes?.(one.input, one.output) !== model.observes?.(one.input, first.output))
      pairs.push([first, one]);
  }
  return pairs;
}

/** The answers in `history` must be in the order of their returns. */
export function checkAnswers<Input, Output, State>(
  model: Model<Input, Output, State>,
  history: readonly Answered<Input, Output>[],
  options?: CheckOptions,
): Judgement<State> {
  const possible = history.filter(({ hasFailed }) => !hasFailed);
  const operations = <T>(inputOf: (one: Answered<Input, Output>) => T): Operation<T, Output>[] =>
    possible.map((one, id) => ({
      id,
      client: one.client,
      input: inputOf(one),
      call: one.call,
      return: one.return,
      output: one.output,
    }));
  const writes = history.filter(({ input }) => !isRead(model, input));
  if (new Set(writes.map(({ id }) => id)).size === writes.length)
    return judgementOf(
      checkLinearizability(
        model,
        operations(({ input }) => input),
        options,
      ),
      (state) => state,
    );
  const repeats = operations((one) => ({ one, all: history.filter(({ id }) => id === one.id) }));
  return judgementOf(checkLinearizability(atMostOnce(model), repeats, options), ({ state }) => state);
}

function judgementOf<Input, Output, Searched, State>(
  result: Verdict<Input, Output, Searched>,
  stateOf: (state: Searched) => State,
): Judgement<State> {
  if (result.verdict !== 'illegal') return result;
  const { verdict, steps, blocked, state } = result;
  return { verdict, steps, stuck: { at: blocked.return, state: stateOf(state) } };
}

/** One of all the answers to a request. */
interface Repeat<Input, Output> {
  readonly one: Answered<Input, Output>;
  readonly all: readonly Answered<Input, Output>[];
}

interface Remembered<State> {
  readonly state: State;
  /** The requests with several answers that have changed the state. */
  readonly applied: readonly (string | number)[];
}

function atMostOnce<Input, Output, State>(
  model: Model<Input, Output, State>,
): Model<Repeat<Input, Output>, Output, Remembered<State>> {
  const isSame = (a: State | typeof IMPOSSIBLE, b: State): boolean =>
    a !== IMPOSSIBLE && stateKey(model, a) === stateKey(model, b);
  return {
    init: { state: model.init, applied: [] },
    step(before, { one, all }) {
      const { state, applied } = before;
      if (applied.includes(one.id)) return before;
      const after = model.step(state, one.input, one.output);
      if (after === IMPOSSIBLE) return IMPOSSIBLE;
      if (isSame(after, state)) return before;
      if (all.length === 1) return { state: after, applied };
      const fitsAll = all.every(
        ({ hasFailed, input, output }) => !hasFailed && isSame(model.step(state, input, output), after),
      );
      return one === all[0] && fitsAll
        ? { state: after, applied: applied.concat(one.id).sort() }
        : IMPOSSIBLE;
    },
    observes: ({ one }) => model.observes?.(one.input, one.output) === true,
    key: ({ state, applied }) => `${applied} ${stateKey(model, state)}`,
    partition: ({ one }) => model.partition?.(one.input),
  };
}
