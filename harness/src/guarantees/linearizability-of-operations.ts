/** The guarantee `linearizability`, whose observer holds operations. The events behind them decide the verdict. */
import { EVENTS, type Explained, eventsBehind, type SafetyGuarantee } from '../explore/checked-guarantee.ts';
import type { StateMachine } from '../explore/worlds/observer.ts';
import type { Step } from '../explore/worlds/step.ts';
import type { History, Operation } from '../linearizability/operation.ts';
import { UnknownOption } from '../node/known-options.ts';
import { refusedField } from '../node/state/refused-field.ts';
import type { ClientEvent } from './client-log.ts';
import { type LinearizabilityOptions, linearizabilityOfEvents } from './linearizability.ts';
import { eventsOfHistory, historyAfter } from './operation-history.ts';

type Log<I, O> = readonly ClientEvent<I, O>[];

/** For each operation that an observer has made, a log that has all its answers. */
const logsByOperation = new WeakMap<object, Log<unknown, unknown>>();

/** A guarantee that takes operations for events would find none of any type, and so would always hold. */
const NO_TYPE = refusedField(
  () =>
    new UnknownOption(
      'The facts of `linearizability()` are operations, which have no `type`. For events, use `linearizabilityOfEvents()`.',
    ),
);

/**
 * Judges as `linearizabilityOfEvents` does, but its observer holds operations. Each lasts from the first arrival of its request to its
 * first answer, and a failed one is left out. Its times only count these events, because the model checker has no clock.
 */
export function linearizability<Input, Output, State>(
  options: LinearizabilityOptions<Input, Output, State>,
): SafetyGuarantee<Operation<Input, Output>> {
  const judge = linearizabilityOfEvents(options);
  const events = judge.observer as StateMachine<Log<Input, Output>>;

  const next = (before: History<Input, Output>, step: Step): History<Input, Output> => {
    const oldLog = logOf(before);
    const log = events.next(oldLog, step);
    const history = historyAfter(before, step, options);
    if (log === oldLog && history === before) return before;
    const changedIds = new Set<unknown>(log.slice(oldLog.length).map(({ id }) => id));
    const operations = history.map((one) => {
      if (logsByOperation.has(one) && !changedIds.has(one.id)) return one;
      const copy = Object.defineProperty({ ...one }, 'type', NO_TYPE);
      logsByOperation.set(copy, log);
      return copy;
    });
    return Object.defineProperty(operations, EVENTS, { value: log });
  };

  return {
    ...judge,
    observer: { name: `history of ${judge.id}`, start: [], next },
    holds: (history) => judge.holds(logOf(history)),
    // A report shows a request and each of its answers in their own steps, so it needs the events.
    explain: (history) => judge.explain?.(logOf(history)) as Explained<Operation<Input, Output>> | undefined,
  };
}

/** The events behind the observer's operations, behind a selection of them, or behind a history that the lab has made. */
function logOf<I, O>(history: History<I, O>): Log<I, O> {
  const own = eventsBehind(history);
  if (own !== undefined) return own as Log<I, O>;
  const logs = history.map((one) => logsByOperation.get(one)).filter((log) => log !== undefined);
  if (logs.length < history.length) return eventsOfHistory(history);
  const ids = new Set(history.map(({ id }) => id));
  const latest = logs.reduce((a, b) => (b.length > a.length ? b : a), []);
  return latest.filter(({ id }) => ids.has(id)) as Log<I, O>;
}
