import { CallLog } from '../checks/call-log.ts';
import type { Exploration } from '../checks/exploration.ts';
import { formatValue } from '../checks/format-value.ts';
import { GuaranteeMonitor } from '../checks/guarantee-monitor.ts';
import { chooseSteps } from '../evidence/choose.ts';
import { type RunReport, reportViolation } from '../evidence/run-report.ts';
import type { CheckedGuarantee } from '../explore/checked-guarantee.ts';
import { statesOfPath } from '../explore/path-states.ts';
import type { Result, StartState } from '../explore/result.ts';
import { firstViolationOf, traceOf, watchPath } from '../explore/trace-of.ts';
import type { Step } from '../explore/worlds/step.ts';
import { LinearizabilityUnknown } from '../linearizability/history-report.ts';
import { broken, type Guarantee } from '../node/guarantee.ts';
import { describeFailure } from '../run/describe-error.ts';
import { claimsAbout, type Failure } from '../run/failure.ts';
import { RunFailed, type Subject } from '../run/subject.ts';
import { isThrownInCheck, withMismatch } from '../run/with-mismatch.ts';
import type { Topic } from '../sim/engine/topic.ts';
import type { ConflictEvent } from '../sim/monitors/monitor.ts';
import { formatMessage, formatTrace } from '../sim/traces/format-trace.ts';
import { viewOf } from '../sim/traces/run-view.ts';
import { toJson } from '../sim/traces/trace.ts';

/** Thrown when a search reached its limits without a verdict. */
export class Inconclusive extends Error {
  override readonly name = 'Inconclusive';
}

/**
 * Runs an exploration, counts its worlds and returns what it searched, as a sentence. Throws `RunFailed` or `Inconclusive`.
 */
export async function runExploration(
  body: Exploration<unknown>,
  subject: Subject,
  deep: boolean,
  usage: { worlds: number },
): Promise<string> {
  const depth = { within: (steps: number) => ({ bound: deep ? {} : { depth: steps } }) };
  const search = (student: unknown): Result => body.search(student, depth);
  const mismatches = subject.newMismatches();
  const result = await subject.explore(search, deep, (value, name) => mismatches.sampled(value, name));
  usage.worlds = result.worlds;
  const notes = result.notes.length === 0 ? result.summary : `${result.summary}. ${result.notes.join(' ')}`;
  if (result.verdict === 'pass') return notes;
  // An observer can throw it, which is no fault of the node in whose step that happens.
  if (result.failure?.type === 'error' && result.failure.error instanceof LinearizabilityUnknown)
    throw result.failure.error;
  const failure = result.failure && describeResult(body, result, result.failure);
  if (failure === undefined || result.verdict === 'inconclusive') throw new Inconclusive(notes);
  if (isThrownInCheck(failure) && withMismatch(failure, mismatches).mismatch === undefined) {
    // Checking each result would slow down every search, so only this one is repeated with it.
    const output = subject.console.take();
    // If it breaks down, the first failure stands.
    await Promise.allSettled([
      subject.explore(search, deep, (value, name) => mismatches.checking(value, name)),
    ]);
    subject.console.restore(output);
  }
  throw new RunFailed(withMismatch(failure, mismatches));
}

function describeResult(
  body: Exploration<unknown>,
  result: Result,
  failure: NonNullable<Result['failure']>,
): Failure {
  const thrown = thrownStepOf(failure);
  const steps = thrown ? [...failure.steps, thrown] : failure.steps;
  const nodeCount = 1 + Math.max(0, ...steps.map(({ node }) => node));
  const trace = traceOf(steps, nodeCount, body.monitors());
  const guarantee = failure.type === 'invariant' ? failure.guarantee : undefined;
  const wrong = firstViolationOf(failure.steps, body.monitors(), guarantee?.id);
  const { events, text } = conflictOf(failure.steps, guarantee);
  const evidence = { steps: chooseSteps(trace, topicOf(failure, events), wrong, viewOf(body.monitors())) };
  const states = statesOfPath(failure.steps, trace.nodes);
  const run: RunReport = { steps: trace.steps.length, trace, evidence, states };
  if (wrong !== undefined) {
    run.firstViolation = reportViolation(wrong);
  }
  const common = { frames: [], counterexample: formatTrace(trace), run, ...claimsAbout(wrong) };
  switch (failure.type) {
    case 'invariant': {
      const { invariant, message } = failure;
      return {
        kind: 'property',
        message: `${invariant}: ${message}`,
        property: invariant,
        ...broken(guarantee, text ?? message),
        ...common,
      };
    }
    case 'unreached':
    case 'too-few': {
      const notes = failure.type === 'too-few' ? result.notes : [];
      const counterexample = [...notes, ...formatStart(failure.start), ...common.counterexample];
      // A search that gets nowhere says nothing about what it was looking for.
      return { kind: 'property', message: result.summary, quotes: null, ...common, counterexample };
    }
    case 'error': {
      const { kind, message, frames, missing, cause, stack } = describeFailure(failure.error, new CallLog());
      const node = ['not-implemented', 'missing-export', 'check'].includes(kind)
        ? ''
        : `node ${failure.node}: `;
      return {
        ...common,
        ...(missing === undefined ? {} : { missing }),
        ...(cause === undefined ? {} : { cause }),
        ...(stack === undefined ? {} : { stack }),
        ...{ kind, message: node + message, frames },
      };
    }
  }
}

/** The step that threw is not part of the path, but the report shows it. */
function thrownStepOf(failure: NonNullable<Result['failure']>): Step | undefined {
  if (failure.type !== 'error' || failure.event === 'inspect') return undefined;
  return { node: failure.node, event: failure.event, effects: [] };
}

function topicOf(failure: NonNullable<Result['failure']>, events: readonly ConflictEvent[]): Topic {
  if (thrownStepOf(failure)) return { type: 'thrown' };
  return failure.type === 'invariant' ? { type: 'conflict', events } : { type: 'other' };
}

function conflictOf(
  steps: readonly Step[],
  guarantee: Guarantee | undefined,
): { readonly events: readonly ConflictEvent[]; readonly text?: string | undefined } {
  if (guarantee === undefined || !isChecked(guarantee)) return { events: [] };
  const monitors = watchPath(steps, [new GuaranteeMonitor([guarantee])]);
  return { events: monitors.witnesses(guarantee.id), text: monitors.explanation(guarantee.id) };
}

function isChecked(guarantee: Guarantee): guarantee is CheckedGuarantee {
  return 'observer' in guarantee;
}

/** Formats the state in which the last stage of a search started. */
function formatStart({ views, inFlight }: StartState): string[] {
  return [
    ...views.flatMap((view, node) =>
      view === undefined ? [] : [`at the start node ${node} shows ${formatValue(view)}`],
    ),
    ...inFlight.map(
      ({ from, to, message }) => `in flight from ${from} to ${to}: ${formatMessage(toJson(message))}`,
    ),
  ];
}
