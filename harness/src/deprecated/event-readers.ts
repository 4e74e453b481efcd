/**
 * In release 10, the observer of `linearizability()` held events, and in all others it holds operations. Only events have a `type`, and
 * only operations have the times `call` and `return`. So a trial run shows which of them a lab's function is written for.
 */
import type { FactReader } from '../explore/fact-forms.ts';
import { LinearizabilityUnknown } from '../linearizability/history-report.ts';
import { ignoreGetter } from '../node/state/encode.ts';

type Form = 'events' | 'operations';

/** Makes the list for a trial, with `disguise` applied to each fact. */
export type TrialList = (disguise: (fact: object) => object) => readonly unknown[];

interface Trial {
  /** The form to which the first telling field belongs. */
  form?: Form;
  /** The reader has listed the fields of a fact, as a copy or `JSON.stringify` does. */
  hasCopied: boolean;
  isTrue: boolean;
}

const FORM_BY_FIELD = new Map<PropertyKey, Form>([
  ['type', 'events'],
  ['call', 'operations'],
  ['return', 'operations'],
]);
const END_OF_TRIAL = Symbol('end of trial');

/** In these runs, a function that reads no telling field gets events too. */
const runsWithEvents = new WeakSet<object>();

/** The error makes the check inconclusive, so it gives no score. */
function refuseType(): never {
  throw new LinearizabilityUnknown(
    'The lab reads the `type` of a fact of `linearizability()`, which holds operations. For events, as in version 10, ' +
      'the lab must call `linearizabilityOfEvents()` instead.',
  );
}
ignoreGetter(refuseType);

/** A copy whose `type` throws instead of being `undefined`. Copies, comparisons and JSON don't see that field. */
export function withoutType<T extends object>(fact: T): T {
  return Object.defineProperty({ ...fact }, 'type', { get: refuseType, enumerable: false });
}

/** Both forms are tried, because a reader may not look at the facts of a list that is empty or short. */
export function readsEvents(
  reader: FactReader,
  lists: Readonly<Record<Form, TrialList>>,
  run: object | undefined,
): boolean {
  const isEvents = (form: Form): boolean => {
    if (form === 'events' && run !== undefined) runsWithEvents.add(run);
    return form === 'events';
  };
  const onOperations = trialOf(reader, lists.operations);
  if (onOperations.form !== undefined) return isEvents(onOperations.form);
  const onEvents = trialOf(reader, lists.events);
  if (onEvents.form !== undefined) return isEvents(onEvents.form);
  // No trial sees what is read from a copy, but the verdict shows whether the type matters.
  const withTypes: TrialList = () => lists.events((fact) => fact);
  if (onEvents.hasCopied && trialOf(reader, withTypes).isTrue !== onEvents.isTrue) return isEvents('events');
  return run !== undefined && runsWithEvents.has(run);
}

/** Runs `reader` on facts without a type, until it reads a telling field. */
function trialOf(reader: FactReader, list: TrialList): Trial {
  const trial: Trial = { hasCopied: false, isTrue: false };
  const copied = new Set<object>();
  const notice = (fact: object, field: PropertyKey): void => {
    const form = FORM_BY_FIELD.get(field);
    if (form === undefined || (form === 'operations' && copied.has(fact))) return;
    trial.form ??= form;
    throw END_OF_TRIAL;
  };
  const watcher: ProxyHandler<object> = {
    get(fact, field) {
      notice(fact, field);
      return Reflect.get(fact, field);
    },
    has(fact, field) {
      notice(fact, field);
      return Reflect.has(fact, field);
    },
    ownKeys(fact) {
      copied.add(fact);
      trial.hasCopied = true;
      return Reflect.ownKeys(fact);
    },
  };
  try {
    trial.isTrue = reader(list((fact) => new Proxy(withoutType(fact), watcher))) === true;
  } catch {
    // A reader may throw on the wrong form. Any other error is thrown again when it gets the right one.
  }
  return trial;
}
