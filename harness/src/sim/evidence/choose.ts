/** Chooses the evidence of a failure by what the failed expectation is about. */
import type { FirstViolation } from '../monitor-set.ts';
import type { RunView } from '../run-view.ts';
import type { Trace, TraceStep } from '../trace.ts';
import { type Counted, countedSteps } from './counted.ts';
import type { KeyStep } from './evidence.ts';
import { withRelated } from './related.ts';
import { stallSteps } from './stall.ts';
import { asContext, distinct, foreground, outputsOf } from './steps.ts';

/** What a failure is about. */
export type Topic =
  /** A safety guarantee is broken by these events, together with the last step. */
  | { readonly type: 'conflict'; readonly events: readonly Pick<KeyStep, 'step' | 'effect'>[] }
  /** No order of a history explains the first of these operations. */
  | { readonly type: 'history'; readonly operations: readonly ClientOperation[] }
  | { readonly type: 'stall'; readonly waitingClients: readonly number[] }
  | { readonly type: 'count'; readonly counted: Counted }
  | { readonly type: 'thrown' }
  /** The check didn't say. */
  | { readonly type: 'other' };

export interface ClientOperation {
  readonly client: string;
  readonly call: number;
  readonly return?: number | undefined;
}

/** The steps of `trace` that show a failure, the most important first. */
export function chooseSteps(
  trace: Trace,
  topic: Topic,
  wrong: FirstViolation | undefined,
  view: RunView = {},
): readonly KeyStep[] {
  const background = [...(view.background ?? []), ...(wrong?.violation.background ?? [])];
  const keys = keysOf(trace.steps, topic, wrong);
  const front = new Set(foreground(trace.steps, background));
  const steps = trace.steps.filter((one) => front.has(one) || keys.some(({ step }) => step === one.step));
  const stall = (until: number, waitingClients: readonly number[] = []): readonly KeyStep[] =>
    stallSteps(
      steps.filter(({ step }) => step <= until),
      { waitingClients, isProgress: view.isProgress ?? (() => true) },
    );
  if (topic.type === 'count') return distinct([...keys, ...countedSteps(trace.steps, topic.counted)]);
  if (wrong?.violation.liveness && topic.type !== 'conflict') {
    // Such a rule is broken by the time that passes. Its step may only be the next heartbeat.
    const own = keys.filter(
      (key) => key.role !== 'wrong' || [...front].some(({ step }) => step === key.step),
    );
    return distinct([
      ...own.map((key) => (key.role === 'cause' ? { step: key.step, role: 'context' as const } : key)),
      ...stall(wrong.step),
    ]);
  }
  if (keys.length > 0) return withRelated(keys, steps);
  if (topic.type === 'stall') return stall(Number.POSITIVE_INFINITY, topic.waitingClients);
  const last = steps.findLast((step) => outputsOf(step).length > 0);
  return withRelated([...steps.slice(-1), ...(last ? [last] : [])].map(asContext), steps);
}

function keysOf(steps: readonly TraceStep[], topic: Topic, wrong: FirstViolation | undefined): KeyStep[] {
  const last = steps.at(-1)?.step ?? 0;
  const keys: KeyStep[] = [];
  const { effect, cause } = wrong?.violation ?? {};
  const about = effect === undefined ? {} : { effect };
  if (wrong !== undefined) keys.push({ step: wrong.step, role: 'wrong', ...(cause === undefined && about) });
  if (topic.type === 'thrown') keys.push({ step: last, role: 'threw' });
  if (topic.type === 'conflict') {
    const harm = topic.events.find(({ step }) => step === last);
    keys.push({ step: last, ...harm, role: 'harm' });
    keys.push(...topic.events.map((event): KeyStep => ({ ...event, role: 'conflict' })));
  }
  if (topic.type === 'history') keys.push(...answersTo(topic.operations, steps));
  if (wrong?.causeStep !== undefined) keys.push({ step: wrong.causeStep, role: 'cause', ...about });
  return keys;
}

/** The steps that answered operations, and the arrival of the first one's request. */
function answersTo(operations: readonly ClientOperation[], steps: readonly TraceStep[]): KeyStep[] {
  return operations.flatMap(({ client, call, return: end = -1 }, i): KeyStep[] => {
    const effectOf = ({ effects }: TraceStep): number =>
      effects
        .filter(({ type }) => type !== 'log')
        .findLastIndex((effect) => effect.type === 'emit' && String(effect.client) === client);
    const answer = steps.findLast((step) => step.time <= end && effectOf(step) >= 0);
    const request = steps.find(
      ({ time, event }) => time >= call && event.type === 'request' && String(event.client) === client,
    );
    return [
      ...(answer
        ? [{ step: answer.step, role: i === 0 ? 'harm' : 'conflict', effect: effectOf(answer) } as const]
        : []),
      ...(request && (i === 0 || answer === undefined) ? [asContext(request)] : []),
    ];
  });
}
