/** The marks, points and notes of a result's stages, for a terminal or a page. */
import { isNotBegun, isUnfinished } from '../../judging/points/limit.ts';
import { totalOf } from '../../judging/points/score.ts';
import type { CheckResult, Result } from '../../judging/result/schema.ts';
import { type CheckMark, failsBeyondPoints, markBeside } from '../check-marks.ts';
import { currentFinding } from './findings.ts';

export function isInScope({ verdict }: CheckResult): boolean {
  return verdict !== 'not-run';
}

/** Whether all checks passed; `not-run` if nothing was written yet. */
export function verdictOf(checks: readonly CheckResult[]): CheckResult['verdict'] {
  if (checks.every(({ verdict }) => verdict === 'pass')) return 'pass';
  if (checks.every(({ failure }) => failure?.kind === 'not-implemented')) return 'not-run';
  return checks.some(({ verdict }) => verdict === 'fail') ? 'fail' : 'inconclusive';
}

interface StageLine {
  /** A part without a stage has none. */
  readonly number?: number;
  readonly title: string;
  readonly points: number;
  readonly of: number;
  readonly checks: readonly CheckResult[];
}

/** Whether only hidden checks give its points. A tick would suggest that the answers are right. */
export function isGradedLater(
  { of }: { readonly of: number },
  { hiddenNotRun, isSelfStudy, scope }: Result,
): boolean {
  return of === 0 && (hiddenNotRun > 0 || (isSelfStudy === true && scope === 'public'));
}

export function gradedLaterText({ isSelfStudy }: Result): string {
  return isSelfStudy ? 'hidden checks only' : 'graded later';
}

export function markOf(stage: StageLine, result: Result): CheckMark {
  const mark = markBeside(verdictOf(stage.checks), stage.checks, result);
  return mark === 'pass' && isGradedLater(stage, result) ? 'not-run' : mark;
}

/** The stages, and then the parts with checks that belong to none. */
export function stagesOf({ stages = [], parts, checks: all }: Result): readonly StageLine[] {
  const checks = all.filter(isInScope);
  const bonus = new Set(parts.filter((part) => part.bonus).map(({ id }) => id));
  const staged = checks.filter(
    ({ stage, part }) => !bonus.has(part) && stages.some(({ id }) => id === stage),
  );
  const others = parts.map((part) => {
    const own = checks.filter((check) => check.part === part.id && !staged.includes(check));
    return { title: titleOf(part), ...totalOf(own), checks: own };
  });
  return [
    ...stages.map((stage, i) => ({
      ...stage,
      number: i + 1,
      title: `${i + 1}. ${stage.title}`,
      checks: staged.filter((check) => check.stage === stage.id),
    })),
    ...others.filter((part) => stages.length === 0 || part.checks.length > 0),
  ];
}

export interface StageRow extends StageLine {
  readonly mark: CheckMark;
  readonly note: string;
}

/** Each stage with its mark, and a few words if its points don't speak for themselves. */
export function stageRows(result: Result): readonly StageRow[] {
  const forfeits = new Map(result.parts.map(({ id, forfeited }) => [id, forfeited]));
  const next = currentFinding(result);
  return stagesOf(result).map((stage): StageRow => {
    const { checks } = stage;
    const mark = markOf(stage, result);
    const [forfeit] = checks.every(({ part }) => forfeits.get(part))
      ? checks.map(({ part }) => forfeits.get(part))
      : [];
    const isToDo = checks.length > 0 && checks.every(({ part }) => isUnfinished(part, result));
    const failing = checks.find((check) => failsBeyondPoints(check, result));
    const notes = [
      verdictOf(checks) === 'not-run' ? 'to do' : '',
      isToDo && checks.every(({ part }) => isNotBegun(part, result)) ? 'to do' : '',
      isToDo ? 'not working yet' : '',
      forfeit !== undefined && !isToDo ? `no points until ${forfeit.check} passes` : '',
      checks.some(({ id }) => id === next?.check.id && !next.isWarning) ? '← fix this first' : '',
      mark === 'warning' && stage.points < stage.of ? 'deduction' : '',
      mark === 'warning' && verdictOf(checks) === 'pass' ? 'a dangerous step' : '',
      mark === 'warning' ? 'fails, but costs no more points' : '',
      failing && stage.points === stage.of ? `${failing.id} fails` : '',
    ];
    return { ...stage, mark: isToDo ? 'not-run' : mark, note: notes.find((note) => note !== '') ?? '' };
  });
}

/** Such as `9 of 24`, or why the stage has no points here. The numbers are padded to `width`. */
export function formatStagePoints(stage: StageRow, result: Result, width = 0): string {
  return isGradedLater(stage, result) && stage.mark === 'not-run'
    ? gradedLaterText(result)
    : formatShare(stage.points, stage.of, width);
}

/** "0 of 0" would suggest that a failure is free. */
export function formatShare(points: number, of: number, width = 0): string {
  return of === 0 ? '' : `${String(points).padStart(width)} of ${String(of).padStart(width)}`;
}

export function titleOf({ title, bonus }: Result['parts'][number]): string {
  return bonus ? `${title} (bonus)` : title;
}
