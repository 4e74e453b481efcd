import type { Course } from '../../course/policy/course.ts';
import { isNotBegun } from '../../judging/points/limit.ts';
import { wasJudged } from '../../judging/result/final.ts';
import type { Result } from '../../judging/result/schema.ts';
import { formatCount } from '../../plain-text.ts';
import { describeLimit, type StudentLab } from '../gradebook/gradebook.ts';
import { groupFailures, skippedChecks } from './failures.ts';
import { formatStep, loss, scoreSteps } from './score-steps.ts';

interface Loss {
  readonly points: number;
  readonly text: string;
}

/** The way from full points to a lab's score. The checks get at most `maxLines`, of which the last sums up the cheapest causes. */
export function lostPoints(
  course: Course,
  { assessment, graded }: StudentLab,
  maxLines = Number.POSITIVE_INFINITY,
): string[] {
  const { exemption, adjustment } = assessment;
  if (exemption !== undefined) return [];
  const losses = graded === undefined || adjustment.isCarried ? [] : lossesOf(graded.result);
  if (losses.length > maxLines) {
    const rest = losses.splice(maxLines - 1);
    losses.push({ points: sumOf(rest), text: `for ${rest.length} other causes` });
  }
  const steps = [...losses.map(({ points, text }) => loss(points, text)), ...scoreSteps(course, assessment)];
  const limit = describeLimit(assessment);
  return steps.map(formatStep).concat(limit === undefined ? [] : `Note: ${limit}`);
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
    ({ checks: [{ title, verdict }, ...others], lost, note, forfeits = [] }): Loss => {
      const more = others.length === 0 ? '' : ` (and ${formatCount(others.length, 'more check')})`;
      if (verdict === 'pass') return { points: lost, text: `${title}: ${note}` };
      const parts = forfeits.length === 0 ? '' : `, which forfeits all of “${forfeits.join('” and “')}”`;
      return {
        points: lost,
        text: `${verdict === 'fail' ? 'Fails' : 'Inconclusive on'} “${title}”${more}${parts}`,
      };
    },
  );
  const skipped = skippedChecks({ checks });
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
