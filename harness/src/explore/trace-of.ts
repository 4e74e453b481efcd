import type { NodeEvent } from '../node/handlers.ts';
import type { Monitor } from '../sim/monitors/monitor.ts';
import { canBreak, type FirstViolation, MonitorSet } from '../sim/monitors/monitor-set.ts';
import { viewOf } from '../sim/traces/run-view.ts';
import { detailsOf } from '../sim/traces/step-details.ts';
import { type Trace, toJson } from '../sim/traces/trace.ts';
import { type RecordedStep, type SentMessage, TraceRecorder } from '../sim/traces/trace-recorder.ts';
import type { EffectDetails, NetworkStep, Step } from './worlds/step.ts';

const CRASH: NodeEvent = { type: 'crash' };

/** The steps of a path as a trace without times. A delivery belongs to the first equal message that was sent. */
export function traceOf(
  steps: readonly (Step | NetworkStep)[],
  nodeCount: number,
  monitors: readonly Monitor[] = [],
): Trace {
  const recorder = new TraceRecorder(
    Array.from({ length: nodeCount }, (_, id) => id),
    viewOf(monitors),
  );
  const sent = new Map<string, SentMessage>();
  const states = new Map<number, string>();
  for (const step of steps) {
    if ('network' in step) recorder.addFault(0, undefined, { type: 'network', change: step.network });
    else addStep(recorder, step, sent, states);
  }
  return { ...recorder.trace(), untimed: true };
}

function addStep(
  recorder: TraceRecorder,
  { node, event, effects, undone, details }: Step,
  sent: Map<string, SentMessage>,
  states: Map<number, string>,
): void {
  const keyOf = (from: number, to: number, message: unknown) => `${from} ${to} ${JSON.stringify(message)}`;
  let recorded: RecordedStep;
  if (event.type === 'drop') {
    recorded = recorder.addFault(0, node, {
      type: 'lose',
      from: event.from,
      message: toJson(event.message),
    });
  } else {
    const received =
      event.type === 'deliver' ? sent.get(keyOf(event.from, node, toJson(event.message))) : undefined;
    recorded = recorder.addStep(0, node, event, received);
  }
  for (const effect of effects) {
    if (effect.type !== 'send') {
      recorder.addEffect(recorded, effect);
      continue;
    }
    const message = recorder.addSend(recorded, effect, 'sent');
    const key = keyOf(node, effect.to, message.effect.message);
    if (!sent.has(key)) sent.set(key, message);
  }
  if (undone !== undefined) recorded.undone = undone.length;
  // A crash within a handler is a step of its own, and the state after it belongs there.
  const last = undone === undefined ? recorded : recorder.addStep(0, node, CRASH);
  if (details === undefined) return;
  for (const text of details.prints ?? []) recorder.addEffect(recorded, { type: 'log', text });
  recorded.details = detailsOf(details.handler, details.stacks, undefined);
  const state = newState(node, details, states);
  if (last !== recorded) last.details = {};
  if (state !== undefined) last.details = { ...last.details, state };
}

/** The state after a step, unless it is the same as before. */
function newState(
  node: number,
  { state }: EffectDetails,
  states: Map<number, string>,
): EffectDetails['state'] | undefined {
  const text = JSON.stringify(state);
  if (states.get(node) === text) return undefined;
  states.set(node, text);
  return state;
}

/** Passes the steps of a path to monitors, with their numbers in the path's trace. */
export function watchPath(steps: readonly (Step | NetworkStep)[], monitors: readonly Monitor[]): MonitorSet {
  const all = new MonitorSet(monitors);
  let number = 0;
  for (const step of steps) {
    number++;
    if ('network' in step) continue;
    const { node, event, effects, undone } = step;
    const asked = [...effects, ...(undone ?? [])];
    if (event.type !== 'drop')
      all.observe(number, { node, time: 0, event, effects: asked, done: effects.length }, []);
    if (undone !== undefined)
      all.observe(++number, { node, time: 0, event: CRASH, effects: [], done: 0 }, []);
  }
  return all;
}

/** The first step of a path that breaks a rule of `monitors`. With `guarantee`, only rules that can explain its loss count. */
export function firstViolationOf(
  steps: readonly (Step | NetworkStep)[],
  monitors: readonly Monitor[],
  guarantee?: string,
): FirstViolation | undefined {
  return watchPath(steps, monitors).violations.find(
    (one) => guarantee === undefined || canBreak(one, guarantee),
  );
}
