import type { NodeId } from '../../node/node.ts';
import { type RunView, viewOf } from '../traces/run-view.ts';
import type { ConflictEvent, Monitor, ObservedStep, Violation, Witness } from './monitor.ts';

/** The first step of a run that broke a rule. */
export interface FirstViolation {
  /** Its number in the trace. */
  readonly step: number;
  readonly time: number;
  readonly node: NodeId;
  readonly violation: Violation;
  /** An earlier step broke another rule. */
  readonly isLater?: boolean;
  /** Where the wrong effect was requested, if stacks are recorded. */
  readonly stack?: { readonly stack?: string | undefined } | undefined;
  /** The number of the violation's `cause`, if a trace is recorded. */
  readonly causeStep?: number | undefined;
  /** Likewise, those of its `named` steps. */
  readonly namedSteps?: readonly ConflictEvent[] | undefined;
  /** Likewise, the effect that it `contradicts`. */
  readonly contradicted?: ConflictEvent | undefined;
}

/** The monitors of one run, and the violations that they found. */
export class MonitorSet {
  /** For each rule that was broken: the first step that broke it, in the order of the run. */
  readonly violations: FirstViolation[] = [];
  readonly #monitors: readonly Monitor[];
  /** Only steps that a monitor may still refer to stay in memory. */
  readonly #recorded = new WeakMap<ObservedStep, { number: number; stacks: readonly Error[] }>();

  constructor(monitors: readonly Monitor[]) {
    this.#monitors = monitors;
  }

  get view(): RunView | undefined {
    return viewOf(this.#monitors);
  }

  get first(): FirstViolation | undefined {
    return this.violations[0];
  }

  /** Passes a step to all monitors. `number` is its number in the trace, and `stacks` are those of its effects. */
  observe(number: number, observed: ObservedStep, stacks?: readonly Error[]): void {
    if (stacks !== undefined) this.#recorded.set(observed, { number, stacks });
    for (const monitor of this.#monitors) {
      for (let one = monitor.step(observed); one !== undefined; one = one.alsoBroken)
        this.#add(one, number, observed);
    }
  }

  #add(violation: Violation, number: number, observed: ObservedStep): void {
    if (this.violations.some((known) => known.violation.rule === violation.rule)) return;
    const { node, time } = observed;
    const cause = this.#recorded.get(violation.cause ?? observed);
    const stack = cause?.stacks[violation.effect ?? -1];
    const causeStep = cause?.number;
    const namedSteps = violation.named?.flatMap((one) =>
      one ? this.#eventsOf('step' in one ? one : { step: one }) : [],
    );
    const [contradicted] = violation.contradicts ? this.#eventsOf(violation.contradicts) : [];
    const isLater = this.first !== undefined && this.first.step < number;
    this.violations.push({
      step: number,
      time,
      node,
      violation,
      isLater,
      stack,
      causeStep,
      namedSteps,
      contradicted,
    });
  }

  /** The events that broke a guarantee, by the numbers of their steps. Empty unless a trace is recorded. */
  witnesses(guarantee: string): readonly ConflictEvent[] {
    return this.#monitors
      .flatMap((monitor) => monitor.witnesses?.(guarantee) ?? [])
      .flatMap((witness) => this.#eventsOf(witness));
  }

  #eventsOf({ step, effect, mark }: Witness): ConflictEvent[] {
    const number = this.#recorded.get(step)?.number;
    if (number === undefined) return [];
    return [{ step: number, ...(effect && { effect: step.effects.indexOf(effect) }), ...(mark && { mark }) }];
  }

  explanation(guarantee: string): string | undefined {
    return this.#monitors.map((monitor) => monitor.explanation?.(guarantee)).find(Boolean);
  }
}

/** Whether a wrong step can lead to the loss of a guarantee. A rule that doesn't say so may. */
export function canBreak({ violation }: FirstViolation, guarantee: string): boolean {
  return violation.explains?.includes(guarantee) ?? true;
}
