import { limitSuffix, pointsOf, type ReleasedScore, type ShownScore } from '../gradebook/gradebook.ts';

export function formatPoints(score: ReleasedScore): string {
  return score.exempt ? 'exempt' : (pointsOf(score)?.toFixed2() ?? '–');
}

export function Score({ score }: { readonly score: ShownScore }) {
  const { deducted } = score.current;
  return (
    <>
      {formatPoints(score.current)}
      <LimitMark score={score} />
      {deducted === undefined ? null : <small class="soft"> after −{deducted} for late days</small>}
      <StillReleased score={score} />
    </>
  );
}

export function LimitMark({ score }: { readonly score: ShownScore }) {
  const text = limitSuffix(score.current);
  return text === '' ? null : <small class="soft">{text}</small>;
}

/** Follows a score that isn't the one that the student sees. */
export function StillReleased({ score: { status, released, current } }: { readonly score: ShownScore }) {
  if (released === undefined || status !== 'changed') return null;
  const { verdict } = released;
  const isOnlyVerdict =
    verdict !== undefined && verdict !== current.verdict && released.points === current.points;
  const word = verdict === 'passed' || verdict === 'waiting' ? verdict : 'not passed';
  return <small class="warn"> (released: {isOnlyVerdict ? word : formatPoints(released)})</small>;
}
