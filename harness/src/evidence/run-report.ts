import * as z from 'zod';
import { submissionFrames } from '../load/stack.ts';
import { formatCount } from '../node/format-count.ts';
import type { Simulation } from '../sim/engine/simulation.ts';
import type { Topic } from '../sim/engine/topic.ts';
import { Move } from '../sim/faults/adversary-plan.ts';
import type { Violation } from '../sim/monitors/monitor.ts';
import type { FirstViolation } from '../sim/monitors/monitor-set.ts';
import {
  causalPast,
  isDisturbance,
  isIdle,
  lastStepsAndFaults,
  renumber,
  withoutDeadEnds,
  withoutRepeats,
} from '../sim/traces/causal-past.ts';
import { withDownNodes } from '../sim/traces/faults.ts';
import { formatTrace } from '../sim/traces/format-trace.ts';
import type { States } from '../sim/traces/states.ts';
import { Trace, type TraceStep, toJson } from '../sim/traces/trace.ts';
import { chooseSteps } from './choose.ts';
import { Evidence, Inbox, type KeyStep, type NodeStatus } from './evidence.ts';
import { failingNode, inboxOf } from './inbox.ts';
import { liveFields } from './live-fields.ts';
import { withMissed } from './missed.ts';
import { withLosses } from './shown.ts';
import { foreground, isCrashOrRestart, nameOf } from './steps.ts';
import { wholeRun } from './whole-run.ts';

export const Frame = z.object({
  fn: z.string(),
  line: z.number(),
  column: z.number(),
});

/** The report of a simulated run. */
export const RunReport = z.object({
  /** How many steps the run had. */
  steps: z.int(),
  /** How many steps the run had before shrinking. */
  shrunkFrom: z.int().optional(),
  /** Shrinking was put off until the run is shown. */
  isUnshrunk: z.literal(true).optional(),
  /** The clients that got no answer, if no step broke a rule. */
  waitingClients: z.array(z.int()).readonly().optional(),
  /** The nodes sent more messages than the check's upper limit. */
  isTooCostly: z.literal(true).optional(),
  /** A stage whose feature the nodes used in this run, and which may be at fault. */
  laterStage: z.string().optional(),
  /** The steps that led to the failure. */
  trace: Trace.optional(),
  /** The steps of `trace` that show the failure. */
  evidence: Evidence.optional(),
  /** What the failing node received between the steps of `trace`. */
  inbox: Inbox.optional(),
  /** The numbers that the steps of `trace` have in the whole run. */
  shownSteps: z.array(z.int()).readonly().optional(),
  /** The whole run that `trace` is a part of, without details. Only pages show it, and validating it would take longer than the run. */
  original: z.custom<Trace>().optional(),
  /** The nodes after the steps of the whole run. Also only for pages. */
  states: z.custom<States>().optional(),
  /** The moves of the adversary. Only for shrinking them. */
  moves: z.array(Move).readonly().optional(),
  /** The first violation in `original`. */
  originalViolation: z.object({ step: z.int(), node: z.int(), text: z.string() }).optional(),
  /** The first step that broke a rule of the algorithm. */
  firstViolation: z
    .object({
      step: z.int(),
      node: z.int(),
      rule: z.string(),
      text: z.string(),
      /** Where to look in the code. */
      hint: z.string().optional(),
      /** The requirement of the handout that the step broke. */
      requirement: z.string().optional(),
      /** The guarantees that the step can lead to break. */
      explains: z.array(z.string()).readonly().optional(),
      /** The functions that the rule is about. Reports name the first one that exists. */
      handlers: z.array(z.string()).readonly(),
      /** The stack at the wrong effect. */
      frames: z.array(Frame).readonly(),
      /** The rule requires progress, which is impossible while messages are lost. */
      liveness: z.literal(true).optional(),
    })
    .optional(),
});
export type RunReport = z.infer<typeof RunReport>;

/** What the report of a run is about. */
export interface Focus {
  /** The wrong step that explains the failure. */
  readonly firstViolation: FirstViolation | undefined;
  /** A safety guarantee is broken: show the run up to the harm. */
  readonly isUnsafe: boolean;
  /** Messages went back and forth: show the last ones. */
  readonly isLoop?: boolean | undefined;
  /** Absent if the run passed. */
  readonly topic?: Topic | undefined;
  /** Otherwise, without a wrong step: a longer run is not shown whole. */
  readonly maxSteps: number;
}

/** A longer trace is not reported. */
const MAX_REPORTED_STEPS = 2000;
/** A longer trace leaves out heartbeats, and steps that only set timers. */
const MAX_PLAIN_STEPS = 20;
/** The last steps of a loop, besides its key steps. */
const MAX_LOOP_STEPS = 12;
/** The most steps of a run in which something never happens, or of another safe one without losses. */
const MAX_LIVENESS_STEPS = 25;
/** A longer trace of an unsafe run leaves steps out. */
const MAX_STEPS_TO_HARM = 60;
/** A trace that is too long is formatted with its first and last steps. */
const MAX_LINES = 200;

/** Formats the steps that led to the failure. */
export function formatRun(simulation: Simulation, focus: Focus): readonly string[] {
  const shown = reportedTrace(simulation, focus);
  if (shown === undefined) {
    return [
      `… a run of ${formatCount(simulation.ids.length, 'node')}: ${formatCount(simulation.steps, 'step')} in ${simulation.time} ms`,
    ];
  }
  const trace = renumber(shown);
  const { steps } = trace;
  if (steps.length <= MAX_REPORTED_STEPS) return formatTrace(trace);
  const half = MAX_LINES >> 1;
  const lines = formatTrace({ ...trace, steps: [...steps.slice(0, half), ...steps.slice(-half)] });
  return [
    ...lines.slice(0, half),
    `… ${formatCount(steps.length - 2 * half, 'more step')} …`,
    ...lines.slice(half),
  ];
}

/** Reports the steps that led to the failure. */
export function reportRun(simulation: Simulation, focus: Focus): RunReport {
  const { steps, details } = simulation;
  const { firstViolation, isUnsafe } = focus;
  const shown = reportedTrace(simulation, focus);
  const isShort = shown !== undefined && shown.steps.length <= MAX_REPORTED_STEPS;
  const waiting = focus.topic?.type === 'stall' ? focus.topic.waiting : undefined;
  const waitingClients =
    firstViolation === undefined && !isUnsafe ? simulation.groupOf(waiting?.client)?.waitingIds : undefined;
  // Shrinking records no details, and needs neither of these.
  const whole = details && focus.topic && simulation.trace?.trace();
  const evidence = whole && isShort ? evidenceOf(simulation, shown, focus) : undefined;
  const shownSteps = isShort ? shown.steps.map(({ step }) => step) : undefined;
  const inbox = whole && shown && evidence && reportInbox(whole, shown, evidence, focus);
  const drawnSteps = [...(shownSteps ?? []), ...(inbox?.steps ?? []).map(({ step }) => step)];
  const moment = shownSteps?.[(evidence?.steps[0]?.step ?? 0) - 1];
  return {
    steps,
    ...(waitingClients !== undefined && waitingClients.length > 0 && { waitingClients }),
    ...(isShort && {
      trace: renumber(
        details === undefined ? shown : details.addTo(whole ? withDownNodes(shown, whole) : shown),
      ),
    }),
    ...(focus.topic?.type === 'count' && focus.topic.counted.isLimit && { isTooCostly: true }),
    ...(evidence && { evidence }),
    ...(inbox && { inbox }),
    ...(shownSteps && { shownSteps }),
    ...(whole && { states: simulation.stateRecorder?.states }),
    ...(whole && { original: wholeRun(whole, drawnSteps, moment ?? firstViolation?.step ?? steps) }),
    ...(whole &&
      firstViolation && {
        originalViolation: {
          step: firstViolation.step,
          node: firstViolation.node,
          text: firstViolation.violation.text,
        },
      }),
    ...(firstViolation && {
      firstViolation: reportViolation({
        ...firstViolation,
        violation: withOrigin(firstViolation, shown),
        step: shown?.steps.filter(({ step }) => step <= firstViolation.step).length ?? firstViolation.step,
      }),
    }),
  };
}

function reportInbox(
  whole: Trace,
  shown: Trace,
  { steps, background }: Evidence,
  focus: Focus,
): Inbox | undefined {
  const node = failingNode(focus.firstViolation, steps, renumber(shown).steps);
  if (node === undefined) return undefined;
  const inbox = inboxOf(whole.steps, { node, background, shownSteps: shown.steps.map(({ step }) => step) });
  return { ...inbox, steps: withDownNodes({ ...whole, steps: inbox.steps }, whole).steps };
}

/** Says so if the check made up the message of the wrong step: students would look for its sender in their code. */
function withOrigin(
  { violation, step, causeStep = step }: FirstViolation,
  trace: Trace | undefined,
): Violation {
  // Time can run out at any step.
  if (violation.liveness && violation.cause === undefined) return violation;
  const event = trace?.steps.find((one) => one.step === causeStep)?.event;
  if (event?.type !== 'deliver' || event.send !== undefined) return violation;
  return { ...violation, text: `${violation.text}; the check itself sent the ${nameOf(event)}` };
}

/** Reports a violation, with the stack at the wrong effect. */
export function reportViolation(first: FirstViolation): NonNullable<RunReport['firstViolation']> {
  const { rule, text, hint, requirement, handlers, liveness, explains } = first.violation;
  return {
    ...{ step: first.step, node: first.node, rule, text, handlers: [...handlers] },
    frames: submissionFrames(first.stack?.stack ?? ''),
    ...(hint === undefined ? {} : { hint }),
    ...(requirement === undefined ? {} : { requirement }),
    ...(explains === undefined ? {} : { explains }),
    ...(liveness === undefined ? {} : { liveness }),
  };
}

/** The relevant steps, and all crashes and restarts before the last one. Shrinking compares lengths, so only the final report adds those. */
function reportedTrace(simulation: Simulation, focus: Focus): Trace | undefined {
  const relevant = relevantTrace(simulation, focus);
  const whole = simulation.details && simulation.trace?.trace();
  if (relevant === undefined || whole === undefined) return relevant;
  const numbers = new Set(relevant.steps.map(({ step }) => step));
  const end = relevant.steps.at(-1)?.step ?? 0;
  const steps = whole.steps.filter(
    (one) => numbers.has(one.step) || (one.step < end && isCrashOrRestart(one)),
  );
  return { ...relevant, steps };
}

/** The steps that could have led to the harm or to the first violation. Of a long run that has neither, only those that show its failure. */
function relevantTrace(simulation: Simulation, focus: Focus): Trace | undefined {
  const { firstViolation, isUnsafe, topic, maxSteps } = focus;
  const whole = simulation.trace?.trace();
  if (whole === undefined) return undefined;
  const keyStepsAnd = (others: readonly TraceStep[] = []): Trace => {
    const keys = keyStepsOf(simulation, whole, focus).slice(0, MAX_LIVENESS_STEPS - 1);
    const numbers = new Set([firstViolation?.step, ...[...keys, ...others].map(({ step }) => step)]);
    return { ...whole, steps: whole.steps.filter(({ step }) => numbers.has(step)) };
  };
  // Shrinking compares the lengths, so only the final report may cut.
  const reportable = (trace: Trace): Trace => {
    if (!simulation.details) return trace;
    if (trace.steps.length > MAX_REPORTED_STEPS) return keyStepsAnd();
    const keys = [...(firstViolation ? [firstViolation] : []), ...keyStepsOf(simulation, trace, focus)];
    // Shrinking can remove neither late copies of messages nor those of a node to itself.
    if (simulation.isLossy)
      return trace.steps.length > MAX_STEPS_TO_HARM ? withoutDeadEnds(trace, keys) : trace;
    // Shrinking may not lose the messages that don't matter, so the report leaves the earliest ones out.
    const ranked = [...keys, ...trace.steps.filter(isDisturbance).reverse(), ...trace.steps.toReversed()];
    const kept = [...new Set(ranked.map(({ step }) => step))].slice(
      0,
      isUnsafe ? MAX_STEPS_TO_HARM : MAX_LIVENESS_STEPS,
    );
    return { ...trace, steps: trace.steps.filter(({ step }) => kept.includes(step)) };
  };
  // Nodes that contradict each other may never have heard of each other, so the causal past isn't enough.
  if (isUnsafe) return reportable(withoutIdle(whole, firstViolation?.step));
  if (firstViolation === undefined) {
    if (focus.isLoop === true) return keyStepsAnd(lastStepsAndFaults(whole, MAX_LOOP_STEPS).steps);
    if (whole.steps.length <= Math.min(maxSteps, MAX_LIVENESS_STEPS)) return whole;
    const rest = withoutRepeats(whole);
    if (topic === undefined) return lastStepsAndFaults(rest, maxSteps);
    const fits = rest.steps.length <= Math.min(maxSteps, MAX_REPORTED_STEPS - MAX_LIVENESS_STEPS);
    return keyStepsAnd(fits && maxSteps > MAX_LIVENESS_STEPS ? rest.steps : []);
  }
  if (firstViolation.violation.liveness || topic?.type === 'count') return keyStepsAnd();
  // A step that the rule names may be a heartbeat, or unknown to the node.
  const withNamed = (trace: Trace): Trace => {
    if (!simulation.details) return trace;
    const { causeStep, contradicted, namedSteps = [] } = firstViolation;
    const kept = new Set([
      causeStep,
      contradicted?.step,
      ...[...namedSteps, ...trace.steps].map(({ step }) => step),
    ]);
    return { ...whole, steps: whole.steps.filter(({ step }) => kept.has(step)) };
  };
  const past = causalPast(whole, firstViolation.step);
  if (past.steps.length <= MAX_PLAIN_STEPS) return withNamed(past);
  const front = new Set(foreground(past.steps, simulation.monitors.view?.background ?? []));
  const isQuietStart = (one: TraceStep): boolean =>
    one.event.type === 'start' && one.time === 0 && one.effects.every(({ type }) => type === 'setTimer');
  const steps = past.steps.filter(
    (one) => (front.has(one) && !isQuietStart(one)) || one.step === firstViolation.step,
  );
  return reportable(withNamed(withoutRepeats(withoutIdle({ ...past, steps }, firstViolation.step))));
}

function keyStepsOf(
  simulation: Simulation,
  trace: Trace,
  { topic, firstViolation }: Focus,
): readonly KeyStep[] {
  const { view } = simulation.monitors;
  const keys = chooseSteps(trace, topic ?? { type: 'other' }, firstViolation, view);
  if (!simulation.details) return keys;
  const { violation, step: end = Number.POSITIVE_INFINITY } = firstViolation ?? {};
  // A rule that blames a step needs no lost message.
  const isStall = violation ? violation.liveness && violation.cause === undefined : topic?.type === 'stall';
  const before = trace.steps.filter(({ step }) => step <= end);
  const background = view?.background ?? violation?.background;
  return withLosses(isStall ? withMissed(keys, before, background) : keys, trace, view?.background);
}

/** The evidence in the numbers of `shown`. Only a stall and a count need the steps that it leaves out. */
function evidenceOf(simulation: Simulation, shown: Trace, focus: Focus): Evidence {
  const { topic, firstViolation, isLoop } = focus;
  const isStall = firstViolation === undefined ? topic?.type === 'stall' : firstViolation.violation.liveness;
  const isMissedDuty = firstViolation?.violation.cause && firstViolation.violation.effect === undefined;
  const needsAll = firstViolation === undefined || (!isLoop && (isStall || topic?.type === 'count'));
  const numbers = new Map(shown.steps.map(({ step }, i) => [step, i + 1]));
  const steps = keyStepsOf(simulation, (needsAll && simulation.trace?.trace()) || shown, focus).flatMap(
    (key) => {
      const step = numbers.get(key.step);
      return step === undefined ? [] : { ...key, step };
    },
  );
  const nodes = simulation.ids.map((id) => statusOf(simulation, id));
  const { background } = simulation.monitors.view ?? {};
  return {
    steps,
    ...(background && { background }),
    ...((isStall || isMissedDuty) && !focus.isUnsafe && { nodes, fields: liveFields(simulation) }),
  };
}

function statusOf(simulation: Simulation, node: number): NodeStatus {
  if (!simulation.isUp(node)) return { node, isUp: false, timers: [] };
  const { statusOf, background = [] } = simulation.monitors.view ?? {};
  const { timers, indications } = simulation.host(node);
  const last = indications.at(-1);
  return {
    node,
    isUp: true,
    ...(statusOf === undefined ? last && { last: toJson(last) } : { text: statusOf(node) }),
    timers: [...timers.keys()].filter((name) => !background.includes(name)),
  };
}

function withoutIdle(trace: Trace, wrongStep: number | undefined): Trace {
  return { ...trace, steps: trace.steps.filter((one) => one.step === wrongStep || !isIdle(one)) };
}
