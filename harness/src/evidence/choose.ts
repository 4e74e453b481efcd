/** Chooses the evidence of a failure by what the failed expectation is about. */
import { withoutPrints } from '../node/effect.ts';
import type { ClientOperation, Link, Topic } from '../sim/engine/topic.ts';
import type { ConflictEvent } from '../sim/monitors/monitor.ts';
import type { FirstViolation } from '../sim/monitors/monitor-set.ts';
import { isFault } from '../sim/traces/causal-past.ts';
import type { RunView } from '../sim/traces/run-view.ts';
import type { Trace, TraceStep } from '../sim/traces/trace.ts';
import { countedSteps } from './counted.ts';
import type { KeyStep } from './evidence.ts';
import { withCauses } from './shown.ts';
import { expiredTimer, lostTimer, missedRetry, type Stall, stallSteps } from './stall.ts';
import { asContext, distinct, foreground, groupsOf, outputsOf } from './steps.ts';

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
  if (wrong?.contradicted !== undefined) keys.push({ ...wrong.contradicted, role: 'contradicted' });
  if (topic.type === 'thrown') keys.push({ step: lastAnswerOn(topic.loop, steps) ?? last, role: 'threw' });
  const events = eventsOf(topic, steps);
  // A crash within the harmful handler is a later step.
  const harm =
    topic.type === 'conflict'
      ? (steps.findLast((one) => !isFault(one))?.step ?? last)
      : events.find(({ mark }) => mark?.isAnswer)?.step;
  if (harm !== undefined) keys.push({ step: harm, ...effectAt(harm, events), role: 'harm' });
  const crashes = new Set(steps.filter(isFault).map(({ step }) => step));
  for (const { step } of events)
    keys.push({ step, ...effectAt(step, events), role: crashes.has(step) ? 'context' : 'conflict' });
  if (cause !== undefined && wrong?.causeStep !== undefined)
    keys.push({ step: wrong.causeStep, role: 'cause', ...about });
  const named = (wrong?.namedSteps ?? []).map((one): KeyStep => ({ ...one, role: 'context' }));
  return [...keys, ...named].map((key) => withMarks(key, events));
}

function eventsOf(topic: Topic, steps: readonly TraceStep[]): readonly ConflictEvent[] {
  if (topic.type === 'history') return topic.operations.flatMap((one) => answerAndRequest(one, steps));
  return topic.type === 'conflict' ? topic.events : [];
}

/** A step with several named answers must show them all, so none is singled out. */
function effectAt(step: number, events: readonly ConflictEvent[]): Pick<KeyStep, 'effect'> {
  const own = events.filter((one) => one.step === step);
  const [answer = own[0], other] = own.filter(({ mark }) => mark?.isAnswer);
  return answer?.effect === undefined || other !== undefined ? {} : { effect: answer.effect };
}

function withMarks(key: KeyStep, events: readonly ConflictEvent[]): KeyStep {
  const all = events.flatMap(({ step, mark }) => (step === key.step && mark ? mark : []));
  const marks = groupsOf(all, ({ name, isAnswer }) => `${name} ${isAnswer}`).map(([first]) => first);
  return marks.length === 0 ? key : { ...key, marks };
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

/** The step that answered an operation, and the first arrival of its request. */
function answerAndRequest(operation: ClientOperation, steps: readonly TraceStep[]): ConflictEvent[] {
  const { name, call, return: end = -1 } = operation;
  const client = String(operation.client);
  const marked = (isAnswer: boolean): Pick<ConflictEvent, 'mark'> =>
    name === undefined ? {} : { mark: { client, name, isAnswer } };
  const effectOf = ({ effects }: TraceStep): number =>
    withoutPrints(effects).findLastIndex((one) => one.type === 'emit' && String(one.client) === client);
  const answer = steps.findLast((step) => call <= step.time && step.time <= end && effectOf(step) >= 0);
  const request = steps.find(
    ({ time, event }) => time >= call && event.type === 'request' && String(event.client) === client,
  );
  return [
    ...(answer ? [{ step: answer.step, effect: effectOf(answer), ...marked(true) }] : []),
    ...(request ? [{ step: request.step, ...marked(false) }] : []),
  ];
}
