/** Chooses the evidence of a failure by what the failed expectation is about. */
import { withoutPrints } from '../node/effect.ts';
import type { ClientOperation, Link, Topic } from '../sim/engine/topic.ts';
import type { FirstViolation } from '../sim/monitors/monitor-set.ts';
import { isFault } from '../sim/traces/causal-past.ts';
import type { RunView } from '../sim/traces/run-view.ts';
import type { Trace, TraceStep } from '../sim/traces/trace.ts';
import { countedSteps } from './counted.ts';
import type { KeyStep } from './evidence.ts';
import { withCauses } from './shown.ts';
import { expiredTimer, lostTimer, missedRetry, type Stall, stallSteps } from './stall.ts';
import { asContext, distinct, foreground, outputsOf } from './steps.ts';

/** The steps of `trace` that show a failure, the most important first. */
export function chooseSteps(
  trace: Trace,
  topic: Topic,
  wrong: FirstViolation | undefined,
  view: RunView = {},
): readonly KeyStep[] {
  const background = view.background ?? wrong?.violation.background ?? [];
  const keys = keysOf(trace.steps, topic, wrong);
  const front = new Set(foreground(trace.steps, background));
  const steps = trace.steps.filter((one) => front.has(one) || keys.some(({ step }) => step === one.step));
  const run = { ...trace, steps };
  const stall: Stall = {
    waiting: topic.type === 'stall' ? topic.waiting : undefined,
    isProgress: view.isProgress ?? (() => true),
  };
  const end = (): readonly KeyStep[] => {
    const last = steps.findLast((step) => outputsOf(step).length > 0);
    return withCauses([...steps.slice(-1), ...(last ? [last] : [])].map(asContext), run);
  };
  if (topic.type === 'count') {
    const counted = countedSteps(trace.steps, run, topic.counted);
    // Missing messages have no step.
    return distinct([...keys, ...counted, ...(counted.some(({ role }) => role === 'excess') ? [] : end())]);
  }
  if (wrong?.violation.liveness && wrong.violation.cause === undefined && topic.type !== 'conflict') {
    const { due } = wrong.violation;
    const before = steps.filter(({ step }) => step <= wrong.step);
    const retry = due === undefined ? [] : missedRetry(before, wrong.node, due, background);
    if (retry.length > 0) return withCauses([...retry, ...keys], { ...trace, steps: before });
    return distinct([...(due === undefined ? lostTimer(before) : []), ...keys, ...stallSteps(before, stall)]);
  }
  if (keys.length > 0) return withCauses(keys, run);
  if (topic.type !== 'stall') return end();
  const timer = [...lostTimer(steps), ...expiredTimer(trace.steps)].slice(0, 1);
  return distinct([...timer, ...stallSteps(steps, stall)]);
}

function keysOf(steps: readonly TraceStep[], topic: Topic, wrong: FirstViolation | undefined): KeyStep[] {
  const last = steps.at(-1)?.step ?? 0;
  const keys: KeyStep[] = [];
  const { effect, cause, due, liveness } = wrong?.violation ?? {};
  const about = effect === undefined ? {} : { effect };
  // The time that passes breaks such a rule, and its step is only the next one.
  const isOverdue = liveness || (cause !== undefined && due !== undefined);
  if (wrong !== undefined && !isOverdue)
    keys.push({ step: wrong.step, role: 'wrong', ...(cause === undefined && about) });
  if (topic.type === 'thrown') keys.push({ step: lastAnswerOn(topic.loop, steps) ?? last, role: 'threw' });
  if (topic.type === 'conflict') {
    const crashes = new Set(steps.filter(isFault).map(({ step }) => step));
    // A crash within the harmful handler is a later step.
    const step = steps.findLast((one) => !isFault(one))?.step ?? last;
    keys.push({ step, ...topic.events.find((event) => event.step === step), role: 'harm' });
    keys.push(
      ...topic.events.map(
        (event): KeyStep => ({ ...event, role: crashes.has(event.step) ? 'context' : 'conflict' }),
      ),
    );
  }
  if (topic.type === 'history') keys.push(...answersTo(topic.operations, steps));
  if (cause !== undefined && wrong?.causeStep !== undefined)
    keys.push({ step: wrong.causeStep, role: 'cause', ...about });
  return [...keys, ...(wrong?.namedSteps ?? []).map((step): KeyStep => ({ step, role: 'context' }))];
}

/** Several pairs of nodes can be in a loop at once, and the failure names one of them. */
function lastAnswerOn(link: Link | undefined, steps: readonly TraceStep[]): number | undefined {
  return steps.findLast(
    ({ node, event, effects }) =>
      event.type === 'deliver' &&
      node === link?.from &&
      effects.some((one) => one.type === 'send' && one.to === link?.to),
  )?.step;
}

/** The steps that answered operations, and the arrival of the first one's request. */
function answersTo(operations: readonly ClientOperation[], steps: readonly TraceStep[]): KeyStep[] {
  return operations.flatMap(({ client, call, return: end = -1 }, i): KeyStep[] => {
    const effectOf = ({ effects }: TraceStep): number =>
      withoutPrints(effects).findLastIndex((one) => one.type === 'emit' && String(one.client) === client);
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
