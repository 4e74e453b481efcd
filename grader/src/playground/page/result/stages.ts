/** What a result says about the stages in the bar. */

import { currentFinding } from '../../../feedback/terminal/findings.ts';
import { isInScope, stageRows, verdictOf } from '../../../feedback/terminal/stage-rows.ts';

import type { CheckResult, Result } from '../../../judging/result/schema.ts';
import type { Exercise } from '../../exercise.ts';
import type { StageState } from '../parts/bar.tsx';

/** The index of a check's stage, or of its part in a lab without stages; -1 if it has none. */
export function stageOfCheck({ stages }: Exercise, result: Result, id: string): number {
  const check = result.checks.find((one) => one.id === id);
  return result.stages?.length
    ? result.stages.findIndex((stage) => stage.id === check?.stage)
    : stages.findIndex(({ only }) => only === check?.part);
}

/** The states of the stages whose checks all ran, by index. */
export function stageStatesOf(exercise: Exercise, result: Result): ReadonlyMap<number, StageState> {
  const states = new Map<number, StageState>();
  const rows = stageRows(result);
  for (const stage of exercise.stages.keys()) {
    const checks = checksOf(stage, exercise, result);
    const row = rows.find((one) => one.checks.some((check) => checks.includes(check)));
    if (row && checks.every(isInScope)) states.set(stage, row);
  }
  return states;
}

/** The stage of the failure to fix next, or else the first one that doesn't pass. */
export function stageToWorkOn(exercise: Exercise, result: Result): number | undefined {
  const finding = currentFinding(result);
  const stage = finding
    ? stageOfCheck(exercise, result, finding.check.id)
    : exercise.stages.findIndex((_, i) => verdictOf(checksOf(i, exercise, result)) !== 'pass');
  return stage < 0 || result.problems.length > 0 ? undefined : stage;
}

function checksOf(stage: number, exercise: Exercise, result: Result): readonly CheckResult[] {
  return result.checks.filter(({ id }) => stageOfCheck(exercise, result, id) === stage);
}
