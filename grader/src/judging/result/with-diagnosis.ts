/** Puts what the recording of a run found into its failure. */
import type { Diagnosis } from 'harness/core';
import type { Chain, KeyStep, TraceStep } from 'harness/trace';
import { functionAt, type Outline } from './outline.ts';
import type { CheckFailure, Suspect } from './schema.ts';
import { withInbox, withSteps } from './with-steps.ts';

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
  { chain, writeStep, removed, callers, restart, steps, inbox, repair, isPlaceTested }: Diagnosis,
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
  if (failure.run !== undefined && isPlaceTested) failure.run = placedAtHandler(failure.run);
  if (failure.run !== undefined)
    failure.run = withKeys(withInbox(withSteps(failure.run, steps), inbox), steps, { writeStep, removed });
}

/** Editors and pages point to the place of the wrong step, so it moves out of a method that is right. */
function placedAtHandler(run: Run): Run {
  const { firstViolation: wrong, trace } = run;
  if (wrong === undefined) return run;
  const entered = trace?.steps.find(({ step }) => step === wrong.step)?.details?.entered;
  const handler = entered?.path === undefined ? [] : [{ ...entered, path: entered.path }];
  return {
    ...run,
    firstViolation: { ...wrong, places: wrong.places.length > 1 ? wrong.places.slice(-1) : handler },
  };
}

/** Makes key steps of the excerpt's steps. They rank after the steps that the failure consists of. */
function withKeys(
  run: Run,
  added: readonly TraceStep[],
  { writeStep, removed }: Pick<Diagnosis, 'writeStep' | 'removed'>,
): Run {
  const { evidence, shownSteps } = run;
  if (evidence === undefined) return run;
  const known = new Map(evidence.steps.map((key) => [key.step, key]));
  const numberOf = ({ step }: TraceStep): number => (shownSteps ? shownSteps.indexOf(step) + 1 : step);
  // The first start of a node needs no row.
  const write = added.find(
    ({ step, event }) => step === writeStep && (event.type !== 'start' || event.again),
  );
  if (write !== undefined) {
    const step = numberOf(write);
    const old = known.get(step);
    const lost = old?.missed === undefined ? {} : { missed: old.missed };
    const key: KeyStep =
      old === undefined || BACKGROUND.includes(old.role) ? { step, role: 'write', ...lost } : old;
    known.set(step, removed === undefined ? key : { ...key, removed });
  }
  const ranked = new Set([
    ...evidence.steps.filter(({ role }) => !BACKGROUND.includes(role)).map(({ step }) => step),
    ...added.map(numberOf),
    ...known.keys(),
  ]);
  const steps = [...ranked].map((step): KeyStep => known.get(step) ?? { step, role: 'context' });
  return { ...run, evidence: { ...evidence, steps } };
}
