/** Puts what the recording of a run found into its failure. */
import type { Diagnosis } from 'harness/runtime';
import { type Chain, hasFirstChanges, type KeyStep, renumber, type TraceStep } from 'harness/trace';
import { functionAt, type Outline } from './outline.ts';
import type { CheckFailure, Suspect } from './schema.ts';

type Run = NonNullable<CheckFailure['run']>;

interface Options {
  /** By path: the lines that were edited since the last check. */
  readonly changed?: Readonly<Record<string, readonly number[]>> | undefined;
  readonly suggestEdits?: boolean | undefined;
}

const MAX_SUSPECTS = 2;
/** Steps with these roles only describe the situation. */
const BACKGROUND: readonly KeyStep['role'][] = ['context', 'progress', 'repeated', 'counted'];

/** One line for each place of an excerpt. The others only surround it. */
function decidingLines(chain: Chain): Chain[number]['lines'] {
  return chain.flatMap(({ lines }) => lines.toSorted((a, b) => a.rank - b.rank).slice(0, 1));
}

/** A repair often gives the solution away, so it needs `suggestEdits`. */
export function addDiagnosis(
  failure: CheckFailure,
  { chain, callers, restart, steps, repair }: Diagnosis,
  outline: Outline,
  { changed = {}, suggestEdits }: Options,
): void {
  const suspect = ({ path, line }: Pick<Suspect, 'path' | 'line'>, reason: string): Suspect => ({
    ...{ path, line, reason, fn: functionAt({ path, line }, outline)?.name ?? '' },
    ...(changed[path]?.includes(line) && { isChanged: true }),
  });
  const lines = decidingLines(chain);
  failure.suspects = [
    ...(repair && suggestEdits
      ? [{ ...suspect(repair, `the run passes ${repair.how}`), evidence: 'repair' as const }]
      : []),
    ...lines.map((line) => suspect(line, 'led to the failure')),
  ].slice(0, MAX_SUSPECTS);
  if (chain.length > 0) failure.chain = chain;
  if (callers !== undefined) failure.callers = callers;
  if (restart !== undefined) failure.restart = restart;
  const [first] = chain;
  const step = steps.find((one) => one.step === first?.step);
  if (first?.isStop && step !== undefined && lines[0] !== undefined)
    failure.ignored = { step, text: `${lines[0].path}:${lines[0].line} stopped it` };
  if (failure.run !== undefined) failure.run = withSteps(failure.run, steps);
}

/** Adds steps with their numbers in the whole run. They rank after the steps that the failure consists of. */
function withSteps(run: Run, added: readonly TraceStep[]): Run {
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
  const known = evidence.steps.map((key) => ({ ...key, step: inWhole(key.step) }));
  const keys = added.map(({ step }): KeyStep => ({ step, role: 'context' }));
  const roles = new Map(known.map((key) => [key.step, key]));
  const merged = new Map<number, KeyStep>();
  for (const key of [...known.filter(({ role }) => !BACKGROUND.includes(role)), ...keys, ...known])
    merged.set(key.step, {
      ...key,
      ...roles.get(key.step),
      step: numberOf(key.step),
    });
  return {
    ...run,
    trace: renumber({ ...trace, steps: all }),
    evidence: { ...evidence, steps: [...merged.values()].filter(({ step }) => step > 0) },
    ...(shownSteps && { shownSteps: all.map(({ step }) => step) }),
    ...(firstViolation && {
      firstViolation: { ...firstViolation, step: numberOf(inWhole(firstViolation.step)) },
    }),
  };
}
