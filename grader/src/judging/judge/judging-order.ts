import type { LabManifest, Mode } from 'harness/core';
import type { ExpectedCheck } from '../../course/catalogue.ts';
import { positionOf } from '../points/next-failure.ts';

/**
 * Checks run stage by stage, and scripted before random ones, so that the failure to fix first comes early. Explorations are listed last,
 * because a second judge process starts from the end.
 *
 * Checks with real processes mostly wait, so several run at once. Those with many points wait longest, and start first.
 */
export function inJudgingOrder(
  checks: readonly ExpectedCheck[],
  mode: Mode,
  manifest: Pick<LabManifest, 'parts' | 'stages'>,
): readonly ExpectedCheck[] {
  if (mode === 'processes')
    return checks.toSorted((a, b) => b.points - a.points || Number(b.hidden) - Number(a.hidden));
  return checks.toSorted(
    (a, b) =>
      Number(a.kind === 'exploration') - Number(b.kind === 'exploration') ||
      positionOf(a, manifest) - positionOf(b, manifest) ||
      Number(a.hidden) - Number(b.hidden) ||
      Number(a.kind === 'property') - Number(b.kind === 'property'),
  );
}
