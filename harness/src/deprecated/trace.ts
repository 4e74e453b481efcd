/** Names of release 1 in `harness/trace`. */
import type { PositionView } from '../interactive/interactive-run.ts';
import * as past from '../sim/traces/causal-past.ts';
import {
  formatEffect,
  formatMessage,
  formatStep,
  formatTrace,
  formatValue,
} from '../sim/traces/format-trace.ts';
import type { StepDetails, Trace, TraceStep } from '../sim/traces/trace.ts';

/** @deprecated Filter the steps with `happenedBefore`. */
export const causalPast = (trace: Trace, last: number): Trace => past.renumber(past.causalPast(trace, last));
/** @deprecated Test `step.event.type`. */
export const isFault = past.isFault;
/** @deprecated Use `formatTrace`. */
export const tell = formatTrace;
/** @deprecated Use `formatEffect`. */
export const tellEffect = formatEffect;
/** @deprecated Use `formatMessage`. */
export const tellMessage = formatMessage;
/** @deprecated Use `formatStep`. */
export const tellStep = (step: TraceStep): string => formatStep(step);
/** @deprecated Use `formatValue`. */
export const tellValue = formatValue;
/** @deprecated Use `StepDetails`. */
export type Inside = StepDetails;
/** @deprecated Use `PositionView`. */
export type PlaceView = PositionView;

/** @deprecated Use `run.evidence` of a failure. */
export function stalledRequest({ steps }: Trace, waitingClients: readonly number[]): readonly TraceStep[] {
  const keyOf = ({ event }: TraceStep) =>
    event.type === 'request' && waitingClients.includes(event.client) ? JSON.stringify(event) : undefined;
  const key = steps.map(keyOf).findLast((one) => one !== undefined);
  const handled = new Set<number>();
  return steps.filter((one) => {
    const { step, event } = one;
    const isCaused = event.type === 'deliver' && event.send !== undefined && handled.has(event.send);
    const isHandled = isCaused || (key !== undefined && keyOf(one) === key);
    if (isHandled) handled.add(step);
    return isHandled;
  });
}
