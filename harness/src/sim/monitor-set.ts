import type { NodeId } from '../node/node.ts';
import type { RecordedStep } from './call-recorder.ts';
import { type FaultLocation, FaultLocator } from './fault-locator.ts';
import type { Monitor, ObservedStep, Violation } from './monitor.ts';

/** The first step of a run that broke a rule. */
export interface FirstViolation extends FaultLocation {
  /** Its number in the trace. */
  readonly step: number;
  readonly time: number;
  readonly node: NodeId;
  readonly violation: Violation;
}

/** The monitors of one run, and the violations that they found. */
export class MonitorSet {
  /** For each rule that was broken: the first step that broke it, in the order of the run. */
  readonly violations: FirstViolation[] = [];
  readonly #monitors: readonly Monitor[];
  readonly #locator = new FaultLocator();

  constructor(monitors: readonly Monitor[]) {
    this.#monitors = monitors;
  }

  get first(): FirstViolation | undefined {
    return this.violations[0];
  }

  /** Passes a step to all monitors. `number` is its number in the trace. */
  observe(number: number, observed: ObservedStep, recorded?: RecordedStep): void {
    if (recorded !== undefined) this.#locator.add(observed, recorded);
    for (const monitor of this.#monitors) {
      const violation = monitor.step(observed);
      if (violation === undefined) continue;
      if (this.violations.some((known) => known.violation.rule === violation.rule)) continue;
      const { node, time } = observed;
      this.violations.push({
        step: number,
        time,
        node,
        violation,
        ...this.#locator.locate(violation, observed),
      });
    }
  }
}

/** Whether a wrong step can lead to the loss of a guarantee. A rule that doesn't say so may. */
export function canBreak({ violation }: FirstViolation, guarantee: string): boolean {
  return violation.explains?.includes(guarantee) ?? true;
}
