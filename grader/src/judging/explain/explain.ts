/** The step that explains the failure to fix next: it shrinks its run, and records it to find its lines. The points stay. */
import { type Diagnosis, prepareJudgeProcesses } from 'harness/core';
import type { Recording } from 'harness/trace';
import type { Judged } from '../judge/runs.ts';
import { supervisorOf } from '../judge/teams.ts';
import type { Plan } from '../plan/plan.ts';
import { isUnsafe } from '../points/limit.ts';
import { nextFailure } from '../points/next-failure.ts';
import type { Memory } from '../remember/memory.ts';
import type { Result } from '../result/schema.ts';
import { type Examined, scoreSubmission } from '../score/score-submission.ts';
import { addSuspects, type LineSearch } from './suspects.ts';

export interface Explained {
  readonly result: Result;
  /** The outcomes of the judge. They have the whole runs, which pages show and a result leaves out. */
  readonly judged: Judged;
  /** The recording of the failure to fix next, if the plan asks to draw it. */
  readonly recording: Recording | undefined;
}

interface Help {
  /** Earlier checks tell which lines the student has changed. */
  readonly memory: Pick<Memory, 'history' | 'comparable'>;
  readonly signal: AbortSignal | undefined;
}

/** Also returns what the `search` for the lines knew and found, which hints build on. */
export async function explain(
  scored: Result,
  examined: Examined,
  plan: Pick<Plan, 'judges' | 'scoring' | 'explaining'>,
  { memory, signal }: Help,
): Promise<Explained & { readonly search: LineSearch & { readonly ran: Diagnosis['ran'] | undefined } }> {
  const supervisor = supervisorOf(plan.judges, signal);
  const needsShrinking =
    nextFailure(scored)?.failure.run?.isUnshrunk === true && plan.explaining.followsFailure;
  // One process shrinks the failure, and the next records it. The second loads while the first works.
  const stopUnused = prepareJudgeProcesses(needsShrinking ? 2 : 0, supervisor);
  try {
    const judged = needsShrinking ? await withNextShrunk(examined.judged, scored) : examined.judged;
    const result =
      judged === examined.judged ? scored : scoreSubmission({ ...examined, judged }, plan.scoring);
    const search = {
      ...plan.explaining,
      supervisor,
      changed: memory.comparable?.changedFor(nextFailure(result)?.check.id ?? ''),
      editedSincePass: (check: string) => memory.history?.editedSincePass(check),
    };
    const diagnosis = await addSuspects(result, examined.code, search);
    return { result, judged, recording: diagnosis?.recording, search: { ...search, ran: diagnosis?.ran } };
  } finally {
    stopUnused();
  }
}

/** Runs the check of the failure to fix next again, this time with shrinking. */
async function withNextShrunk(judged: Judged, result: Result): Promise<Judged> {
  const outcome = judged.outcomes.findLast(({ id }) => id === nextFailure(result)?.check.id);
  if (outcome === undefined) return judged;
  const shrunk = await judged.rerun?.(outcome.id, { defersSearch: outcome.needsSearch !== undefined });
  // Keep the known outcome if the rerun has another verdict, as on a busy machine, or misses the harm of a further round.
  if (shrunk?.verdict !== outcome.verdict || isUnsafe(shrunk) !== isUnsafe(outcome)) return judged;
  return { ...judged, outcomes: judged.outcomes.map((one) => (one === outcome ? shrunk : one)) };
}
