/** Adds steps of the whole run to the shortened trace of a failure, whose steps then get new numbers. */
import { hasFirstChanges, type Inbox, renumber, type TraceStep } from 'harness/trace';
import type { CheckFailure } from './schema.ts';

type Run = NonNullable<CheckFailure['run']>;

/** The steps of the inbox join the trace, and its counts the evidence. */
export function withInbox(run: Run, inbox: Inbox | undefined): Run {
  if (inbox === undefined || run.evidence === undefined) return run;
  const { steps, ...counted } = inbox;
  return withSteps({ ...run, evidence: { ...run.evidence, inbox: counted } }, steps);
}

export function withSteps(run: Run, added: readonly TraceStep[]): Run {
  const { trace, evidence, firstViolation, shownSteps } = run;
  if (trace === undefined || evidence === undefined) return run;
  const inWhole = (step: number): number => shownSteps?.[step - 1] ?? step;
  const shown = trace.steps.map(({ step, event, ...rest }): TraceStep => {
    const send = event.type === 'deliver' && event.send !== undefined ? { send: inWhole(event.send) } : {};
    return { ...rest, step: inWhole(step), event: { ...event, ...send } };
  });
  const withLogs = ({ logRange, ...one }: TraceStep): TraceStep => {
    if (logRange && hasFirstChanges(trace, logRange[1])) return { ...one, logRange };
    // Otherwise, its logs are known only if they are the same at the steps around it.
    const end = shown.findLast(({ step }) => step < one.step)?.logRange?.[1] ?? 0;
    const next = shown.find(({ step }) => step > one.step)?.logRange?.[0];
    return next === end ? { ...one, logRange: [end, end] } : one;
  };
  const all = [...new Map([...added.map(withLogs), ...shown].map((one) => [one.step, one])).values()].sort(
    (a, b) => a.step - b.step,
  );
  const numberOf = (step: number): number => all.findIndex((one) => one.step === step) + 1;
  const keys = evidence.steps.map((key) => ({ ...key, step: numberOf(inWhole(key.step)) }));
  return {
    ...run,
    trace: renumber({ ...trace, steps: all }),
    evidence: { ...evidence, steps: keys.filter(({ step }) => step > 0) },
    ...(shownSteps && { shownSteps: all.map(({ step }) => step) }),
    ...(firstViolation && {
      firstViolation: { ...firstViolation, step: numberOf(inWhole(firstViolation.step)) },
    }),
  };
}
