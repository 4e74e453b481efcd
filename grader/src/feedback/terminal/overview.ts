/** The top of a result: how far a student is. */
import { groupsOf } from 'harness/trace';
import stringWidth from 'string-width';
import { totalOf } from '../../judging/points/score.ts';
import type { CheckResult, Result } from '../../judging/result/schema.ts';
import { paragraph, row, type Terminal, table } from '../../terminal-text.ts';
import { CHECK_MARKS, type CheckMark, markBeside } from '../check-marks.ts';
import { formatIds } from '../picture/node-ids.ts';
import { currentFinding, findingsOf } from './findings.ts';
import {
  formatShare,
  formatStagePoints,
  gradedLaterText,
  isGradedLater,
  isInScope,
  markOf,
  type StageRow,
  stageRows,
  stagesOf,
  titleOf,
  verdictOf,
} from './stage-rows.ts';

/** How much a screen shows. */
export interface Detail {
  readonly verbose?: boolean | undefined;
  /** The result is that of one saved run. It is explained in full, but has no points, and no details about the check. */
  readonly isReplay?: boolean | undefined;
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

/** A mark for each stage, and the first unfinished one. */
export function stageLine(result: Result, terminal: Terminal): string {
  const stages = stagesOf(result).filter(({ checks }) => checks.length > 0);
  const marks = stages.map((stage) => colouredMark(terminal, markOf(stage, result))).join(' ');
  const next = stages.find((stage) => markBeside(verdictOf(stage.checks), stage.checks, result) !== 'pass');
  const unfinished = next && [next.title, formatShare(next.points, next.of)].filter(Boolean).join(': ');
  return paragraph(terminal, unfinished ? `${marks}  ${unfinished}` : marks, '  ');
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
