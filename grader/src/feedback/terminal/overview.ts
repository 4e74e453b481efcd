/** The top of a result: how far a student is. */
import { groupsOf } from 'harness/trace';
import stringWidth from 'string-width';
import { isNotBegun, isUnfinished } from '../../judging/points/limit.ts';
import { totalOf } from '../../judging/points/score.ts';
import type { CheckResult, Result } from '../../judging/result/schema.ts';
import { paragraph, row, type Terminal, table } from '../../terminal-text.ts';
import { CHECK_MARKS, type CheckMark, failsBeyondPoints, markBeside } from '../check-marks.ts';
import { formatIds } from '../picture/node-ids.ts';
import { currentFinding, findingsOf } from './findings.ts';

/** How much a screen shows. */
export interface Detail {
  readonly verbose?: boolean | undefined;
  /** The result is that of one saved run. It is explained in full, but has no points, and no details about the check. */
  readonly isReplay?: boolean | undefined;
}

export function isInScope({ verdict }: CheckResult): boolean {
  return verdict !== 'not-run';
}

export function colouredMark({ colour }: Terminal, mark: CheckMark): string {
  const colours = {
    pass: colour.green,
    fail: colour.red,
    warning: colour.yellow,
    inconclusive: colour.yellow,
    'not-run': colour.dim,
  };
  return colours[mark](CHECK_MARKS[mark]);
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
function isGradedLater(
  { of }: { readonly of: number },
  { hiddenNotRun, isSelfStudy, scope }: Result,
): boolean {
  return of === 0 && (hiddenNotRun > 0 || (isSelfStudy === true && scope === 'public'));
}

function gradedLaterText({ isSelfStudy }: Result): string {
  return isSelfStudy ? 'hidden checks only' : 'graded later';
}

function markOf(stage: StageLine, result: Result): CheckMark {
  const mark = markBeside(verdictOf(stage.checks), stage.checks, result);
  return mark === 'pass' && isGradedLater(stage, result) ? 'not-run' : mark;
}

/** The stages, and then the parts with checks that belong to none. */
function stagesOf({ stages = [], parts, checks: all }: Result): readonly StageLine[] {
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

/** A mark for each stage, and the first unfinished one. */
export function stageLine(result: Result, terminal: Terminal): string {
  const stages = stagesOf(result).filter(({ checks }) => checks.length > 0);
  const marks = stages.map((stage) => colouredMark(terminal, markOf(stage, result))).join(' ');
  const next = stages.find((stage) => markBeside(verdictOf(stage.checks), stage.checks, result) !== 'pass');
  const unfinished = next && [next.title, formatShare(next.points, next.of)].filter(Boolean).join(': ');
  return paragraph(terminal, unfinished ? `${marks}  ${unfinished}` : marks, '  ');
}

export interface StageRow extends StageLine {
  readonly mark: CheckMark;
  readonly note: string;
}

/** Stages with the same mark and the same note share a row. */
function joinedStages(stages: readonly StageRow[]): readonly StageRow[] {
  const kindOf = ({ number, title, mark, note }: StageRow): string =>
    number === undefined ? title : `${mark} ${note}`;
  return groupsOf(stages, kindOf).map((same) => {
    if (same.length === 1) return same[0];
    const numbers = same.flatMap(({ number }) => number ?? []);
    return {
      ...same[0],
      title: `Stages ${formatIds(numbers, [])}`,
      points: same.reduce((sum, { points }) => sum + points, 0),
      of: same.reduce((sum, { of }) => sum + of, 0),
    };
  });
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

/** A row for each stage. Above a failure, the room goes to its explanation, and only the stages that stand out keep their own. */
export function stageList(result: Result, terminal: Terminal): string {
  const next = currentFinding(result);
  const stages = stageRows(result);
  const rows = (next === undefined || next.isWarning ? stages : joinedStages(stages)).map((stage) => {
    return [
      `  ${colouredMark(terminal, stage.mark)} ${stage.title}`,
      formatStagePoints(stage, result, 2),
      terminal.colour.dim(stage.note),
    ];
  });
  const lines = table(rows).split('\n');
  if (lines.every((line) => stringWidth(line) <= terminal.width)) return lines.join('\n');
  // In a narrow terminal, the notes go below their stages.
  return rows
    .flatMap(([title = '', points = '', note]) => [
      row(terminal, title, points, '    '),
      ...(note ? [paragraph(terminal, note, '    ')] : []),
    ])
    .join('\n');
}

/** A row for each check, below the title of its part. */
export function checkList(result: Result, terminal: Terminal, { verbose, isReplay }: Detail = {}): string {
  const { bold, dim } = terminal.colour;
  const inScope = result.checks.filter(isInScope);
  // A single failure is explained below.
  if (inScope.length === 1 && findingsOf(result, undefined).some(({ isWarning }) => !isWarning)) return '';
  if (isReplay && result.only !== undefined)
    return inScope.map((check) => checkRow(terminal, check, result)).join('\n');
  return result.parts
    .flatMap((part) => {
      const checks = inScope.filter((check) => check.part === part.id);
      if (checks.length === 0) return [];
      const all = totalOf(result.checks.filter((check) => check.part === part.id));
      const points = isGradedLater(all, result) ? gradedLaterText(result) : formatShare(part.points, part.of);
      const rows = checks.flatMap((check) => [
        checkRow(terminal, check, result, formatShare(check.earned, check.points)),
        ...(verbose && !isReplay && check.note ? [paragraph(terminal, dim(check.note), '    ')] : []),
      ]);
      return [[row(terminal, bold(titleOf(part)), points, ''), ...rows].join('\n')];
    })
    .join('\n\n');
}

export function checkRow(terminal: Terminal, check: CheckResult, result: Result, right = ''): string {
  const hidden = check.hidden ? terminal.colour.dim(' (hidden)') : '';
  const title = `${terminal.colour.bold(check.id)}  ${check.title}${hidden}`;
  const mark = markBeside(check.verdict, [check], result);
  return row(terminal, `${colouredMark(terminal, mark)} ${title}`, right, '  ');
}

/** "0 of 0" would suggest that a failure is free. */
export function formatShare(points: number, of: number, width = 0): string {
  return of === 0 ? '' : `${String(points).padStart(width)} of ${String(of).padStart(width)}`;
}

function titleOf({ title, bonus }: Result['parts'][number]): string {
  return bonus ? `${title} (bonus)` : title;
}
