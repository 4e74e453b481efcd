/** Work that may be missing holds back no student whom it can't improve: one with full points and no late days. */

import { FULL_POINTS } from '../../../course/catalogue.ts';
import { adjustedScore, lastAdjustment } from '../../../course/policy/adjustments.ts';
import type { LabAssessment } from '../../../course/policy/grades/grades.ts';
import { Rational } from '../../../course/policy/rational.ts';
import type { Found } from './finding.ts';
import { traitsOf } from './kinds.ts';

/** Lowers the category of a finding about work that can't improve the lab. */
export function weighMissingWork(found: Found, assessment: LabAssessment): Found {
  const category = traitsOf(found.kind).ifHarmless;
  return category === undefined || canImprove(assessment) ? found : { ...found, category };
}

export function canImprove({ line: { work }, adjustment }: LabAssessment): boolean {
  const full = adjustedScore(Rational.of(FULL_POINTS), lastAdjustment({ adjustment }));
  return work.kind !== 'handed-in' || work.days > 0 || full.exceeds(work.score);
}
