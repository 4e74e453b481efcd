import { commandLine } from '../../../course/command-line.ts';
import { isSanction } from '../../../course/policy/adjustments.ts';
import type { LabAssessment } from '../../../course/policy/grades/grades.ts';
import { labNumber } from '../../../course/policy/lab-id.ts';
import { Rational } from '../../../course/policy/rational.ts';
import { formatCount } from '../../../plain-text.ts';

/** Why a score is limited, or no longer is. The student may read it. Undefined if the limit makes no difference. */
export function describeLimit({ limit, adjustment: { setTo } }: LabAssessment): string | undefined {
  if (limit === undefined || setTo?.exceeds(Rational.of(limit.points)) === false) return undefined;
  const { points, pointsBefore, text, check, liftedBy, isCostly } = limit;
  if (liftedBy !== undefined) return `Staff lifted the limit of ${points} points: ${liftedBy.reason}`;
  return isCostly
    ? `${formatCount(pointsBefore, 'point')}, limited to ${points} until this is fixed: ${text} (check ${check})`
    : undefined;
}

/** The score that staff have fixed for misconduct, if that is why the lab has its score. */
export function sanctionOf({ adjustment: { setTo, rows }, exemption }: LabAssessment): string | undefined {
  if (exemption !== undefined) return undefined;
  const row = rows.find((one) => isSanction(one) && setTo?.equals(Rational.parse(one.value)));
  return row?.value;
}

/** The cap of the resit that counts, if its work has more points. */
export function costlyCap({ resit, counted, limit, adjustment }: LabAssessment): number | undefined {
  const earned = limit?.liftedBy ? limit.pointsBefore : (counted.submission?.points ?? 0);
  const points = adjustment.setTo?.toNumber() ?? earned;
  return resit?.cap !== undefined && points > resit.cap ? resit.cap : undefined;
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
