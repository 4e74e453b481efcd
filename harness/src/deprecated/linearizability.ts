/** Today's `linearizability`, which here also serves the labs of release 10. These read events from its observer. */
import type { Explained, SafetyGuarantee } from '../explore/checked-guarantee.ts';
import { offerSecondForm } from '../explore/fact-forms.ts';
import type { StateMachine } from '../explore/worlds/observer.ts';
import type { Step } from '../explore/worlds/step.ts';
import type { ClientEvent } from '../guarantees/client-log.ts';
import { type LinearizabilityOptions, linearizabilityOfEvents } from '../guarantees/linearizability.ts';
import { eventsOfHistory, historyAfter } from '../guarantees/operation-history.ts';
import type { History, Operation } from '../linearizability/operation.ts';
import { readsEvents, type TrialList, withoutType } from './event-readers.ts';

/** The hidden field of a history with its events. The model checker compares it, so it keeps worlds with other replies apart. */
const EVENTS = 'events';

/**
 * Judges as `linearizabilityOfEvents` does, but its observer holds operations. Each lasts from the first arrival of its request to its
 * first answer, and a failed one is left out. Its times only count these events, because the model checker has no clock.
 */
export function linearizability<Input, Output, State>(
  options: LinearizabilityOptions<Input, Output, State>,
): SafetyGuarantee<Operation<Input, Output>> {
  type Log = readonly ClientEvent<Input, Output>[];
  type Operations = History<Input, Output>;
  const judge = linearizabilityOfEvents(options);
  const events = judge.observer as StateMachine<Log>;

  const next = (before: Operations, step: Step): Operations => {
    const oldLog = logOf(before);
    const log = events.next(oldLog, step);
    const history = historyAfter(before, step, options);
    if (log === oldLog && history === before) return before;
    const changedIds = new Set<unknown>(log.slice(oldLog.length).map(({ id }) => id));
    const operations = history.map((one) =>
      logsByFact.has(one) && !changedIds.has(one.id) ? one : remember(withoutType(one), log),
    );
    const lists = { operations: trialListOf(operations, log), events: trialListOf(log, log) };
    offerSecondForm(operations, { facts: log, isReadBy: (reader, run) => readsEvents(reader, lists, run) });
    return withLog(operations, log);
  };

  const holds = rememberingLast((log: Log) => judge.holds(log));
  const explain = rememberingLast((log: Log) => judge.explain?.(log));
  return {
    ...judge,
    observer: { name: `history of ${judge.id}`, start: [], next },
    holds: (history) => holds(logOf(history)),
    // A report shows a request and each of its answers in their own steps, so it needs the events.
    explain: (history) => explain(logOf(history)) as Explained<Operation<Input, Output>> | undefined,
  };
}

type AnyLog = readonly ClientEvent<unknown, unknown>[];

/** For each fact that a lab can get, a log that has all its answers. */
const logsByFact = new WeakMap<object, AnyLog>();

function remember<T extends object>(fact: T, log: AnyLog): T {
  logsByFact.set(fact, log);
  return fact;
}

function withLog<T extends object>(facts: T, log: AnyLog): T {
  return Object.defineProperty(facts, EVENTS, { value: log });
}

function trialListOf(facts: readonly object[], log: AnyLog): TrialList {
  return (disguise) =>
    withLog(
      facts.map((fact) => {
        const disguised = disguise(fact);
        return disguised === fact ? fact : remember(disguised, log);
      }),
      log,
    );
}

/** The events behind the observer's facts, behind a selection of them, or behind a list that the lab has made. */
function logOf<I, O>(facts: History<I, O>): readonly ClientEvent<I, O>[] {
  type Log = readonly ClientEvent<I, O>[];
  if (EVENTS in facts) return facts[EVENTS] as Log;
  const logs = facts.map((one) => logsByFact.get(one)).filter((log) => log !== undefined);
  if (logs.length === facts.length) {
    const ids = new Set(facts.map(({ id }) => id));
    const latest = logs.reduce((a, b) => (b.length > a.length ? b : a), []);
    return latest.filter(({ id }) => ids.has(id)) as Log;
  }
  const isEvent = (one: object): boolean => Object.keys(one).includes('type') && !Object.hasOwn(one, 'call');
  return facts.every(isEvent) ? (facts as unknown as Log) : eventsOfHistory(facts);
}

/** Trials ask about the same log several times, and each answer costs a search. */
function rememberingLast<A, R>(compute: (argument: A) => R): (argument: A) => R {
  let last: { readonly argument: A; readonly result: R } | undefined;
  return (argument) => {
    if (last === undefined || last.argument !== argument) last = { argument, result: compute(argument) };
    return last.result;
  };
}
