/** Chooses the evidence of a failure by what the failed expectation is about. */
import { isFault } from '../sim/causal-past.ts';
import type { FirstViolation } from '../sim/monitor-set.ts';
import type { RunView } from '../sim/run-view.ts';
import type { ClientOperation, Topic } from '../sim/topic.ts';
import type { Trace, TraceStep } from '../sim/trace.ts';
import { countedSteps } from './counted.ts';
import type { KeyStep } from './evidence.ts';
import { withRelated } from './related.ts';
import { stallSteps } from './stall.ts';
import { asContext, distinct, foreground, outputsOf } from './steps.ts';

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
      {
        waitingClients:
          waitingClients.length > 0 || !trace.hasClients ? waitingClients : unansweredClient(steps),
        isProgress: view.isProgress ?? (() => true),
      },
    );
  if (topic.type === 'count') return distinct([...keys, ...countedSteps(trace.steps, steps, topic.counted)]);
  if (wrong?.violation.liveness && topic.type !== 'conflict') {
    // The time that passes breaks such a rule, so its step is only the next one. Its cause is where the wait began.
    const cause = steps.filter(
      (one) => one.step === wrong.causeStep && one.step !== wrong.step && front.has(one),
    );
    const last = steps.filter((one) => one.step === wrong.step && front.has(one));
    return distinct([...stall(wrong.step), ...cause.map(asContext), ...last.map(asContext)]);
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
    const crashes = new Set(steps.filter(isFault).map(({ step }) => step));
    const harm = topic.events.find(({ step }) => step === last);
    keys.push({ step: last, ...harm, role: 'harm' });
    keys.push(
      ...topic.events.map(
        (event): KeyStep => ({ ...event, role: crashes.has(event.step) ? 'context' : 'conflict' }),
      ),
    );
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

/** The client of the first request after the last indication, or else of the last request that got none. */
function unansweredClient(steps: readonly TraceStep[]): readonly number[] {
  const waiting = new Set<number>();
  let first: number | undefined;
  for (const { event, effects } of steps) {
    if (event.type === 'request') waiting.add(event.client);
    if (event.type === 'request') first ??= event.client;
    for (const effect of effects) {
      if (effect.type !== 'emit') continue;
      waiting.delete(effect.client ?? -1);
      first = undefined;
    }
  }
  return first === undefined ? [...waiting].slice(-1) : [first];
}
