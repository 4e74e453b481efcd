import type { LabAssessment } from '../../../course/policy/grades/grades.ts';
import { formatCount } from '../../../plain-text.ts';
import type { ReleasedApproval, Verdict } from '../facts/tables/releases.ts';

export const VERDICT_TEXTS: Readonly<Record<Verdict | 'open', string>> = {
  open: 'not final',
  passed: 'passed',
  waiting: 'needs approval',
  'too-few-points': 'not passed',
  'out-of-days': 'not passed (too many late days)',
  'not-approved': 'not passed (not approved)',
  'oral-not-passed': 'not passed',
};

/** Undefined while it is open. */
export function hasPassed({ passed, isOpen }: LabAssessment): boolean | undefined {
  return isOpen ? undefined : passed;
}

export function formatPassed(passed: boolean | undefined): string {
  if (passed === undefined) return 'not final';
  return passed ? 'passed' : 'not passed';
}

/** The verdict for staff. */
export function currentVerdict(assessment: LabAssessment): Verdict | 'open' {
  return assessment.isOpen && !assessment.isWaiting ? 'open' : verdictOf(assessment);
}

export function verdictOf({ passed, isWaiting, line, adjustment }: LabAssessment): Verdict {
  if (passed) return 'passed';
  if (isWaiting) return 'waiting';
  if (!line.passed) return line.isOutOfDays ? 'out-of-days' : 'too-few-points';
  return adjustment.oralNotPassed ? 'oral-not-passed' : 'not-approved';
}

/** Undefined if the student needs no approval. */
export function approvalSummary({ approval }: LabAssessment): ReleasedApproval | undefined {
  if (approval === undefined) return undefined;
  const { state, attempts, attemptsLeft } = approval;
  return { state, attemptCount: attempts.length, ...(state === 'waiting' ? { attemptsLeft } : {}) };
}

export function formatApproval({ state, attemptsLeft = 0 }: ReleasedApproval, isWaiting: boolean): string {
  if (state === 'approved') return 'approved';
  if (state === 'rejected') return 'not approved (no attempts left)';
  return `${isWaiting ? VERDICT_TEXTS.waiting : 'not approved yet'} (${formatCount(attemptsLeft, 'attempt')} left)`;
}
