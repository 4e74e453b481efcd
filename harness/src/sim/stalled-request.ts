import type { Trace, TraceStep } from './trace.ts';

/**
 * The steps that handled the last request of a waiting client, each time that the client sent it, or a message that it led to.
 * Returns an empty list if the trace doesn't have the request.
 */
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
