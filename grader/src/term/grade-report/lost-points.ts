import { isNotBegun } from '../../judging/points/limit.ts';
import { wasJudged } from '../../judging/result/final.ts';
import type { Result } from '../../judging/result/schema.ts';
import { formatCount } from '../../plain-text.ts';
import { describeLimit, sanctionOf } from '../gradebook/scores/limit-text.ts';
import type { StudentLab } from '../gradebook/scores/student-lab.ts';
import { groupFailures } from './failures.ts';

interface Loss {
  readonly points: number;
  readonly text: string;
}

/** Why a lab has its score, apart from late days. The checks get at most `maxLines`, of which the last sums up the cheapest causes. */
export function lostPoints(
  { assessment, graded }: StudentLab,
  maxLines = Number.POSITIVE_INFINITY,
): string[] {
  const { exemption, adjustment, resit } = assessment;
  if (exemption !== undefined) return [];
  const losses = graded === undefined || adjustment.isCarried ? [] : lossesOf(graded.result);
  if (losses.length > maxLines) {
    const rest = losses.splice(maxLines - 1);
    losses.push({ points: sumOf(rest), text: `for ${rest.length} other causes` });
  }
  return [
    losses.map(({ points, text }) => `−${Number(points.toFixed(2))} ${text}`),
    describeLimit(assessment) ?? [],
    resit?.cap === undefined ? [] : `The resit gives at most ${formatCount(resit.cap, 'point')}`,
    adjustment.rows.flatMap(({ kind, value, by, reason }) => {
      const points = Number(value);
      if (kind === 'points' && points !== 0)
        return `${points < 0 ? '−' : '+'}${Math.abs(points)} by ${by}: ${reason}`;
      return kind === 'misconduct' && value === sanctionOf(assessment)
        ? `Set to ${value} for misconduct by ${by}`
        : [];
    }),
  ].flat();
}

/** The most expensive first. */
function lossesOf(result: Result): Loss[] {
  const [problem] = result.problems;
  if (problem !== undefined && !wasJudged(result))
    return [{ points: result.of - result.points, text: `Not graded: ${problem.message}` }];
  const isBonus = (part: string): boolean => result.parts.some(({ id, bonus }) => id === part && bonus);
  const unbegun = result.parts.filter(({ id }) => !isBonus(id) && isNotBegun(id, result));
  const checks = result.checks.filter(({ part }) => !isBonus(part) && !unbegun.some(({ id }) => id === part));
  const failed = groupFailures({ ...result, checks }).map(
    ({ checks: [{ title, verdict }, ...others], lost, note }): Loss => {
      const more = others.length === 0 ? '' : ` (and ${formatCount(others.length, 'more check')})`;
      if (verdict === 'pass') return { points: lost, text: `${title}: ${note}` };
      return { points: lost, text: `${verdict === 'fail' ? 'Fails' : 'Inconclusive on'} “${title}”${more}` };
    },
  );
  const skipped = checks.filter(({ verdict, failure }) => verdict === 'not-run' && !failure);
  return [
    ...failed,
    ...unbegun.map(({ title, points, of }) => ({ points: of - points, text: `Not begun: ${title}` })),
    { points: sumOf(skipped), text: `for ${formatCount(skipped.length, 'check')} that did not run` },
  ]
    .filter(({ points }) => points > 0)
    .sort((a, b) => b.points - a.points);
}

function sumOf(all: readonly Pick<Loss, 'points'>[]): number {
  return all.reduce((sum, { points }) => sum + points, 0);
}
