import type { JsonValue, Trace, TraceStep } from 'harness/trace';

/** A request that a node gets in a step, or an answer that it gives. */
export interface Exchange {
  readonly client: number;
  readonly message: JsonValue;
  readonly isRequest: boolean;
  readonly isLost: boolean;
}

/** The request and the answers of a step; none if the lab gives clients no lanes. */
export function exchangesOf({ event, effects }: TraceStep, { hasClients }: Trace): Exchange[] {
  if (hasClients !== true) return [];
  const answers = effects.flatMap((effect): Exchange[] =>
    effect.type === 'emit' && effect.client !== undefined
      ? [
          {
            client: effect.client,
            message: effect.indication,
            isRequest: false,
            isLost: effect.isLost === true,
          },
        ]
      : [],
  );
  if (event.type !== 'request') return answers;
  return [{ client: event.client, message: event.request, isRequest: true, isLost: false }, ...answers];
}

/** The clients of a run, in order of first appearance. */
export function clientsOf(trace: Trace): number[] {
  return [...new Set(trace.steps.flatMap((step) => exchangesOf(step, trace).map(({ client }) => client)))];
}
