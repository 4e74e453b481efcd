import { isDeepStrictEqual } from '#host/values';
import type { Failure, Replay } from '../run/failure.ts';
import type { Effort } from './records.ts';
import { type FailedRun, findFailure, type Input, inputOf, type Run, shrink } from './shrink-failure.ts';

const MAX_SHRUNK_STEPS = 30_000;

/**
 * Prepares a failure for the report. A simulated run is shrunk further, and repeated to record its trace. The message is that of the first
 * failure, the violated rule that of the smallest run.
 */
export async function explainFailure(
  run: Run,
  first: FailedRun,
  smallest: FailedRun,
  defersShrinking = false,
): Promise<Failure> {
  const { values } = smallest;
  if (first.failure.run === undefined || smallest.failure.run === undefined) {
    return { ...smallest.failure, ...replayOf({ values, lost: [], stopAtViolation: false }) };
  }
  const whole = { values, lost: [], stopAtViolation: false };
  if (defersShrinking)
    return { ...first.failure, ...replayOf(whole), run: { ...first.failure.run, isUnshrunk: true } };
  // A loop or a storm of messages is not shrunk: each try could use up the whole budget.
  const { steps, firstViolation } = smallest.failure.run;
  const isEndless = first.failure.isLoop === true || steps > MAX_SHRUNK_STEPS;
  if (first.failure.cause === 'loop' || (isEndless && firstViolation === undefined))
    return addTrace(run, whole, first.failure);
  const input = inputOf(values, first.failure);
  const hasViolation = input.stopAtViolation;
  // Smaller runs were stopped at a violation. Without that, the check might pass.
  const drawn = hasViolation ? first.values : values;
  const shrunk = await shrink(run, input, first.failure.isLossy === true);
  const traced = await addTrace(run, shrunk.input, shrunk.failure ?? smallest.failure, drawn);
  if (traced.run === undefined) return traced;
  const { kind, message, property, expected, received, difference, call, guarantee, requirement } =
    hasViolation ? first.failure : traced;
  return {
    ...traced,
    ...(traced.kind === 'check' ? {} : { kind, message }),
    ...(property === undefined ? {} : { property }),
    ...(expected === undefined ? {} : { expected }),
    ...(received === undefined ? {} : { received }),
    // It belongs to the two values, also if they have none.
    ...(expected === undefined ? {} : { difference }),
    ...(guarantee === undefined ? {} : { guarantee }),
    ...(requirement === undefined ? {} : { requirement }),
    ...(call === undefined ? {} : { call }),
    run: { ...traced.run, shrunkFrom: first.failure.run.steps },
  };
}

/** Like `explainFailure` for values that don't shrink, as far as the job asks for it. */
export async function explained(run: Run, failed: FailedRun, effort: Effort): Promise<Failure> {
  return effort.skipsExplaining === true
    ? failed.failure
    : explainFailure(run, failed, failed, effort.defersShrinking);
}

/** Repeats a failed run to record its trace. `drawn`: values with which the check fails, even if no run is stopped early. */
export async function addTrace(
  run: Run,
  input: Input,
  failure: Failure,
  drawn: readonly unknown[] = input.values,
): Promise<Failure> {
  const replay = replayOf(input, drawn);
  if (failure.run === undefined) return { ...failure, ...replay };
  // The first run shows which steps are reported, the second one records their details and those of the last step.
  const outline = failure.run.trace ? failure : await findFailure(run, input, { tracing: 'steps' });
  if (outline !== undefined) {
    const detailedSteps = new Set(outline.run?.shownSteps).add(outline.run?.steps ?? 0);
    const traced = await findFailure(run, input, { tracing: 'places', detailedSteps });
    if (traced !== undefined) return { ...traced, ...replay };
  }
  const message = `${failure.message} — but the same run passed when it was repeated: the check is not deterministic`;
  return { ...failure, kind: 'check', message };
}

/** The replay of a run, if its values are plain JSON. */
function replayOf(
  { values, lost, stopAtViolation, rule }: Input,
  drawn: readonly unknown[] = values,
): Pick<Failure, 'replay'> {
  if (values.length === 0 && lost.length === 0 && rule === undefined) return {};
  const json: Pick<Replay, 'values' | 'drawn'> = JSON.parse(JSON.stringify({ values, drawn }));
  if (!isDeepStrictEqual(json, { values, drawn })) return {};
  return { replay: { ...json, lost, stopAtViolation, ...(rule !== undefined && { rule }) } };
}
