import { formatStep, type TraceStep } from 'harness/trace';
import type { CheckFailure, Result } from '../result/schema.ts';

/** A result for other programs to read: renamed fields also have their names of release 1. */
export function withOldFields(result: Result): object {
  const { checks, extra } = result;
  return {
    ...result,
    checks: checks.map(withOldFailure),
    extra: extra && { ...extra, failures: extra.failures.map(withOldFailure) },
  };
}

function withOldFailure(check: { readonly failure?: CheckFailure | undefined }): object {
  if (check.failure === undefined) return check;
  const { counterexample, replay, history, run } = check.failure;
  const trace = run?.trace && { ...run.trace, steps: run.trace.steps.map(withOldStep) };
  const failure = {
    ...check.failure,
    story: counterexample,
    replay: replay && {
      ...replay,
      untilWrong: replay.stopAtViolation,
      values: replay.values.map(withOldSchedule),
    },
    history: history && { ...history, left: history.omittedCount },
    run: run && { ...run, trace, wrong: run.firstViolation },
  };
  return { ...check, failure };
}

function withOldStep(step: TraceStep): object {
  const { event, details } = step;
  return {
    ...step,
    event: event.type === 'network' ? { ...event, what: formatStep(step) } : event,
    inside: details,
  };
}

function withOldSchedule(value: unknown): unknown {
  const { kind, stableAt, faults }: Readonly<Record<string, unknown>> = Object(value);
  if (kind !== 'schedule' || !Array.isArray(faults)) return value;
  return {
    ...Object(value),
    calmAt: stableAt,
    faults: faults.map((fault) => ({ ...fault, way: fault?.direction, by: fault?.ms })),
  };
}
