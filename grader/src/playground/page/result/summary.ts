/** The first line of a result. */
import { type CheckMark, markBeside } from '../../../feedback/check-marks.ts';
import { currentFinding } from '../../../feedback/terminal/findings.ts';
import { formatStagePoints, isInScope, stageRows, verdictOf } from '../../../feedback/terminal/stage-rows.ts';
import { isUnwritten } from '../../../judging/points/limit.ts';
import { wasJudged } from '../../../judging/result/final.ts';
import type { Result } from '../../../judging/result/schema.ts';
import type { Exercise } from '../../exercise.ts';
import { nameOf } from '../parts/selection.ts';

export interface Summary {
  readonly mark: CheckMark;
  readonly title: string;
  /** Nothing is left to do in what was checked. A warning may remain. */
  readonly isDone: boolean;
}

export function summaryOf(exercise: Exercise, result: Result): Summary {
  const subject = result.only === undefined ? 'your code' : nameOf(exercise, result.only);
  const summary = (mark: CheckMark, title: string, isDone = false): Summary => ({
    mark,
    title: title.replace(/^\w/, (first) => first.toUpperCase()),
    isDone,
  });
  if (!wasJudged(result))
    return summary(
      'fail',
      `Not checked yet: fix ${result.problems.length === 1 ? 'this problem' : 'these problems'} first`,
    );
  const checks = result.checks.filter(isInScope);
  const verdict = verdictOf(checks);
  const mark = markBeside(verdict, checks, result);
  const finding = currentFinding(result);
  const [stage, other] = stageRows(result).filter((row) => row.checks.length > 0);
  // Only hidden checks know whether its answers are right.
  if (mark === 'pass' && stage?.mark === 'not-run' && other === undefined)
    return summary('not-run', `${subject}: ${formatStagePoints(stage, result)}`, true);
  if (mark === 'pass' && finding) return summary('warning', `${subject} passes, with a warning`, true);
  if (mark === 'pass')
    return summary(mark, result.only === undefined ? 'All checks pass' : `${subject} passes`, true);
  if (verdict === 'not-run') return summary(verdict, `${subject} is not written yet`);
  if (verdict === 'inconclusive') return summary(verdict, `${subject} is inconclusive`);
  const isOnlyUnwritten =
    result.problems.length === 0 && checks.every((one) => one.verdict === 'pass' || isUnwritten(one));
  if (verdict === 'fail' && finding === undefined && isOnlyUnwritten)
    return summary('not-run', `${subject} is not finished yet`);
  return summary(
    mark,
    verdict === 'pass' && mark === 'warning' ? `${subject} has a wrong step` : `${subject} fails`,
  );
}
