import type { ReleasedScore } from '../../gradebook/releases.ts';
import { pointsOf, type ShownScore } from '../../gradebook/score.ts';

function formatPoints(score: ReleasedScore): string {
  return score.exempt ? 'exempt' : (pointsOf(score)?.toFixed2() ?? '–');
}

export function Score({ score }: { readonly score: ShownScore }) {
  const { deducted } = score.current;
  return (
    <>
      {formatPoints(score.current)}
      {deducted === undefined ? null : <small class="soft"> after −{deducted} for extra days</small>}
      <StillReleased score={score} />
    </>
  );
}

/** Follows a score that isn't the one that the student sees. */
export function StillReleased({ score: { status, released } }: { readonly score: ShownScore }) {
  if (released === undefined || status !== 'changed') return null;
  return <small class="warn"> (released: {formatPoints(released)})</small>;
}
