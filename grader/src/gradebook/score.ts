import { isDeepStrictEqual } from 'node:util';
import { counted } from '../plain-text.ts';
import { givenScore, type LabStanding } from './policy/standing.ts';
import type { Release, ReleasedScore } from './releases.ts';

/** A student's current score in one lab, as a release records it. */
export function releasedScore(standing: LabStanding): ReleasedScore {
  if (standing.exemption !== undefined) return { exempt: true };
  const { days } = standing.line.ledger;
  const points = givenScore(standing)?.toDecimal();
  return {
    ...(points === undefined ? {} : { points }),
    ...(days === 0 ? {} : { days }),
    ...(standing.adjustment.oralNotPassed ? { oralNotPassed: true } : {}),
  };
}

export function formatScore({ points = 'no', days, oralNotPassed, exempt }: ReleasedScore): string {
  if (exempt) return 'exempt';
  const late = days === undefined ? '' : `, ${counted(days, 'day')} charged`;
  return `${points} ${points === '1' ? 'point' : 'points'}${late}${oralNotPassed ? ', oral exam not passed' : ''}`;
}

/** Describes how a student's score changed since its release, if it did. */
export function changesSince(release: Release | undefined, login: string, standing: LabStanding): string[] {
  const released = release?.scores?.[login.toLowerCase()];
  const current = releasedScore(standing);
  if (released === undefined || isDeepStrictEqual(released, current)) return [];
  return [
    `changed from ${formatScore(released)} to ${formatScore(current)} since the release; release the lab again`,
  ];
}
