import type { Trace, TraceEffect, TraceStep } from 'harness/trace';

type Emit = Extract<TraceEffect, { readonly type: 'emit' }>;

/** What a step answers to clients; nothing if the lab gives clients no lanes. */
export function answersOf({ effects }: TraceStep, { hasClients }: Trace): readonly Emit[] {
  return effects.filter((one) => one.type === 'emit').filter((one) => hasClients && one.client !== undefined);
}

/** The clients that have lanes, in order of first appearance. */
export function clientsOf({ steps, hasClients }: Trace): number[] {
  const parts = hasClients ? steps.flatMap(({ event, effects }) => [event, ...effects]) : [];
  return [...new Set(parts.flatMap((part) => ('client' in part ? (part.client ?? []) : [])))];
}
