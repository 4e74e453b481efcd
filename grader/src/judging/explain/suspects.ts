/** The code to show for the failure that a student should fix next. */
import {
  type Diagnosis,
  type DiagnosisRequest,
  isUnsafe,
  type Replay,
  runJudgeProcess,
  type SupervisorOptions,
} from 'harness/core';
import type { JudgedLab } from '../../course/catalogue.ts';
import { modeOf } from '../../course/mode-of.ts';
import { GUARD_MS, jobCode } from '../judge/job.ts';
import type { Code } from '../load/load.ts';
import type { ExplainPlan } from '../plan/plan.ts';
import { failuresInOrder, type NextFailure, nextFailure } from '../points/next-failure.ts';
import type { Result } from '../result/schema.ts';
import { addDiagnosis } from '../result/with-diagnosis.ts';

/** How to search for the faulty line. */
export interface LineSearch extends ExplainPlan {
  readonly supervisor: SupervisorOptions;
  /** The lines of each file that were edited since the student's last check. The search prefers them. */
  readonly changed?: Readonly<Record<string, readonly number[]>> | undefined;
  /** The files that were edited since a check last passed, if it ever has. */
  readonly editedSincePass?: ((check: string) => readonly string[] | undefined) | undefined;
}

/** Adds the excerpt to the next failure. Its run is recorded in a process of its own, and if that breaks down, the failure stays as it is. */
export async function addSuspects(
  result: Parameters<typeof nextFailure>[0] & Pick<Result, 'seed'>,
  { lab, bundles, outline, files, earlierFiles }: Code,
  options: LineSearch,
): Promise<Diagnosis | undefined> {
  const next = nextFailure(result);
  if (next === undefined || !options.followsFailure) return undefined;
  const { check, failure } = next;
  const mode = modeOf(lab, check.id);
  const bundle = bundles.get(mode);
  const isRepeatable =
    ['expectation', 'property', 'thrown'].includes(failure.kind) &&
    failure.cause === undefined &&
    failure.message !== failure.mismatch?.text;
  if (bundle === undefined || mode === 'processes' || !isRepeatable) return undefined;
  const own = [...files, ...earlierFiles].filter(({ path }) => !lab.manifest.given.includes(path));
  const { trace, evidence, shownSteps = [] } = failure.run ?? {};
  const path = trace?.untimed && { steps: trace.steps, keys: evidence?.steps ?? [] };
  const earlier = passedEarlier(check.stage, result, options).filter((id) => modeOf(lab, id) === mode);
  const request: DiagnosisRequest = {
    target: {
      ...failedCheck(next),
      replay: reportedReplay(failure),
      path,
      ending: { hasThrown: failure.kind === 'thrown', steps: failure.run?.steps },
    },
    reported: evidence?.inbox && { node: evidence.inbox.node, shownSteps, background: evidence.background },
    map: bundle.map,
    sources: Object.fromEntries(own.map(({ path, text }) => [path, text])),
    isDrawn: options.isDrawn,
    suggestEdits: options.suggestEdits,
    place: failure.run?.firstViolation?.places[0],
    passedEarlier: earlier,
    editedFiles: result.checks
      .filter(({ id, verdict }) => verdict === 'not-run' && earlier.includes(id))
      .flatMap(({ id }) => options.editedSincePass?.(id) ?? []),
    ...checksToCompare(next, result, lab),
  };
  const job = { kind: 'diagnose', ...jobCode(lab, mode, bundle.code), seed: result.seed, request } as const;
  const { diagnosis } = await runJudgeProcess(job, options.supervisor, GUARD_MS);
  if (diagnosis !== undefined) addDiagnosis(failure, diagnosis, outline, options);
  return diagnosis;
}

/**
 * The checks of each stage before `stage` in which none found anything. A check that didn't run now must have passed before. Hidden ones
 * don't count, or the excerpt would reveal their verdicts.
 */
export function passedEarlier(
  stage: string | undefined,
  { checks, stages = [], deductions = [] }: Pick<Result, 'checks' | 'stages' | 'deductions'>,
  { editedSincePass }: Pick<LineSearch, 'editedSincePass'> = {},
): readonly string[] {
  const position = stages.findIndex(({ id }) => id === stage);
  return stages.slice(0, Math.max(0, position)).flatMap((earlier) => {
    const own = checks.filter((check) => check.stage === earlier.id && !check.hidden);
    const isRight = own.every(({ id, verdict }) =>
      verdict === 'not-run'
        ? editedSincePass?.(id) !== undefined
        : verdict === 'pass' && !deductions.some(({ check }) => check === id),
    );
    return isRight ? own.map(({ id }) => id) : [];
  });
}

/** The public checks of the same mode, those of the failure's part first. With them, staff see the same lines as students. */
function checksToCompare(
  { check, failure }: NextFailure,
  result: Parameters<typeof nextFailure>[0],
  lab: JudgedLab,
): Pick<DiagnosisRequest, 'failed' | 'passed'> {
  const ids = lab.expected
    .filter(({ id, hidden }) => id !== check.id && !hidden && modeOf(lab, id) === modeOf(lab, check.id))
    .sort((a, b) => Number(b.part === check.part) - Number(a.part === check.part))
    .map(({ id }) => id);
  const rule = failure.run?.firstViolation?.rule;
  // Other checks can fail because their task isn't done yet.
  const isAlike = (one: NextFailure): boolean =>
    rule === undefined ? one.check.part === check.part : one.failure.run?.firstViolation?.rule === rule;
  return {
    failed: failuresInOrder(result)
      .filter((one) => ids.includes(one.check.id) && isAlike(one))
      .map(failedCheck),
    passed: ids.filter((id) => result.checks.some((one) => one.id === id && one.verdict === 'pass')),
  };
}

/** A scripted check stores no replay. Its reported run still ends at the wrong step, unless that breaks a safety guarantee. */
function reportedReplay(failure: NextFailure['failure']): Replay | undefined {
  const { replay, seed, run } = failure;
  if (replay !== undefined || seed !== undefined) return replay;
  const isStopped = run?.shrunkFrom !== undefined && run.firstViolation !== undefined && !isUnsafe(failure);
  return isStopped ? { values: [], lost: [], stopAtViolation: true } : undefined;
}

function failedCheck({ check, failure: { seed, replay, run } }: NextFailure): DiagnosisRequest['target'] {
  return { id: check.id, seed, replay, rule: run?.firstViolation?.rule };
}
