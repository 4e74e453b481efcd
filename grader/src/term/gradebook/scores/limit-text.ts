import { commandLine } from '../../../course/command-line.ts';
import type { LabAssessment } from '../../../course/policy/grades/grades.ts';
import { labNumber } from '../../../course/policy/lab-id.ts';
import { counted } from '../../../plain-text.ts';

/** Why a score is limited, or no longer is. The student may read it. Undefined if the limit makes no difference. */
export function describeLimit({ limit }: LabAssessment): string | undefined {
  if (limit === undefined) return undefined;
  const { points, pointsBefore, text, liftedBy, isCostly } = limit;
  if (liftedBy !== undefined) return `Staff lifted the limit of ${points} points: ${liftedBy.reason}`;
  return isCostly
    ? `${counted(pointsBefore, 'point')}, limited to ${points} until this is fixed: ${text}`
    : undefined;
}

/** Tells staff about adjustments that the limit or the cap of a resit cuts off. */
export function ignoredPointsNotes(login: string, assessment: LabAssessment): string[] {
  const { ignored } = assessment;
  if (ignored === undefined) return [];
  const cause = isCutByCap(assessment) ? 'the resit is capped at' : 'the score is limited to';
  return [`+${ignored.points.toDecimal()} for ${login} has no effect, because ${cause} ${ignored.max}`];
}

/** Lifting a limit doesn't help then. */
export function isCutByCap({ ignored, resit }: LabAssessment): boolean {
  return ignored !== undefined && ignored.max === resit?.cap;
}

export function liftCommand(name: string, lab: string): string {
  return commandLine('adjust', `--student ${name} --lab ${labNumber(lab)} --kind lift-limit --reason TEXT`);
}
