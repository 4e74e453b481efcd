/** A guarantee with the code that collects and judges its facts. */
import type { Effect } from '../node/effect.ts';
import type { Guarantee } from '../node/guarantee.ts';
import type { NodeId } from '../node/node.ts';
import type { ClientMark } from '../sim/monitors/monitor.ts';
import type { Collection, StateMachine } from './worlds/observer.ts';

/** Collects the facts of a run from its steps. Observers with the same name count as one. */
export type FactObserver<F> = Collection<F> | StateMachine<readonly F[]>;

/**
 * The name of a hidden field in which a list of facts can keep the events that it sums up. `explain` may name those events too. The
 * model checker compares the field, so worlds with other events stay apart.
 */
export const EVENTS = 'events';

export function eventsBehind(facts: readonly unknown[]): readonly unknown[] | undefined {
  return Reflect.get(facts, EVENTS);
}

export interface SafetyGuarantee<F = unknown> extends Guarantee {
  readonly kind: 'safety';
  readonly observer: FactObserver<F>;
  /** Returns `true`, or what is wrong. */
  holds(facts: readonly F[]): true | string;
  /** Called only for a failure that is shown, so it may be slow. By default, reports show the fewest facts for which `holds` says the same. */
  explain?(facts: readonly F[]): Explained<F> | undefined;
}

/** What is wrong, and the facts whose steps show it. */
export interface Explained<F> {
  readonly text: string;
  readonly facts: readonly ShownFact<F>[];
}

export interface ShownFact<F> {
  readonly fact: F;
  /** Finds the fact among the effects of its step. */
  readonly isEffect: (effect: Effect) => boolean;
  readonly mark?: ClientMark | undefined;
}

export interface ProgressGuarantee<F = unknown> extends Guarantee {
  readonly kind: 'progress';
  readonly observer: FactObserver<F>;
  /** Returns `true`, or what is still missing. */
  holds(facts: readonly F[], up: readonly NodeId[], all: readonly NodeId[]): true | string;
}

/** A guarantee with the code that checks it. The simulator, the model checker and the stepper all run this code. */
export type CheckedGuarantee = SafetyGuarantee | ProgressGuarantee;
