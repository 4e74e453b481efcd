/**
 * Keeps a replay from passing for a bug that is still there. Changed checks may make another run of the saved values, so a saved run
 * that passes counts only if its whole check passes too, with the saved seed.
 */
import { type CheckJob, type Judgement, type Outcome, runChecks, type SupervisorOptions } from 'harness/core';
import { haveChecksChanged, type SavedFailure } from '../result/failure-record.ts';
import { asDrawn } from '../result/saved-runs.ts';

/** `repeated` has the outcomes of the runs of `saved`. Returns it with those of the whole checks, where these have to run. */
export async function confirmPassed(
  repeated: Judgement,
  job: CheckJob,
  { onProgress: _, ...quiet }: SupervisorOptions,
  saved: readonly SavedFailure[],
): Promise<Judgement> {
  const doubted = saved.filter(
    (one) => repeated.outcomes.some((outcome) => hasPassedAlone(one, outcome)) && haveChecksChanged(one, job),
  );
  if (doubted.length === 0) return repeated;
  const ids = doubted.map(({ check }) => check);
  const seedsOf = Object.fromEntries(
    doubted.map(({ check, failure: { seed } }) => [check, seed === undefined ? job.seeds : [seed]]),
  );
  const whole = await runChecks({ ...job, ids, seedsOf }, quiet);
  const outcomes = repeated.outcomes.map((single) => {
    const all = whole.outcomes.find(({ id }) => id === single.id);
    return all === undefined ? single : combine(single, all);
  });
  return { ...repeated, outcomes, starts: repeated.starts + whole.starts };
}

/** Whether the saved run has passed, and the rest of its check has not run. */
function hasPassedAlone(saved: SavedFailure, { id, verdict, wrongSteps = [], isOutdated }: Outcome): boolean {
  if (id !== saved.check || verdict !== 'pass') return false;
  const { wrongStep } = saved;
  const isStillWrong = wrongSteps.some(
    ({ run }) => wrongStep && run?.firstViolation?.requirement === wrongStep,
  );
  return !isStillWrong && isOutdated !== true && asDrawn(saved).failure.replay !== undefined;
}

function combine(single: Outcome, whole: Outcome): Outcome {
  // Unless the check found something, the prints of the saved run are of interest.
  const isClean = whole.verdict === 'pass' && whole.wrongSteps === undefined;
  return { ...(isClean ? single : whole), isOutdated: true };
}
