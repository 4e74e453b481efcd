import { labName } from '../../course/policy/lab-id.ts';
import { isUnfinished, isUnwritten } from '../../judging/points/limit.ts';
import { nextFailure } from '../../judging/points/next-failure.ts';
import { wasJudged } from '../../judging/result/final.ts';
import type { CheckResult, Result } from '../../judging/result/schema.ts';
import { counted, plainText } from '../../plain-text.ts';
import { shownPath } from '../../submissions/shown-path.ts';
import {
  firstLines,
  heightOf,
  labelled,
  paragraph,
  row,
  type Terminal,
  table,
  truncated,
} from '../../terminal-text.ts';
import { explain } from '../explanation/explanation.ts';
import { explanationText, type TextOptions } from './explanation-text.ts';
import { currentFinding, findingsOf, lost, newFailures, type ReportItem } from './findings.ts';
import { type Layout, layoutsFor, MAX_HEIGHT, ROOMIEST } from './layouts.ts';
import { checkList, checkRow, colouredMark, isInScope, stageLine, stageList, verdictOf } from './overview.ts';
import { problemBlocks } from './problem-block.ts';
import {
  formatDeadline,
  formatDeduction,
  formatForfeit,
  formatLimit,
  formatScore,
  formatSearches,
  sentence,
} from './score-text.ts';

/** Options that depend on where a result is shown. */
interface ResultOptions extends Pick<TextOptions, 'terminal' | 'source'> {
  /** List all checks, and explain all failures. */
  readonly verbose?: boolean | undefined;
  /** List the steps of a run below its explanation. */
  readonly showsRun?: boolean | undefined;
  /** The checks that fail now, and passed before the last edit. */
  readonly passedBefore?: readonly string[] | undefined;
  /** Returns the command that repeats a check. `isSaved`: its failure was saved, by default with its id as `name`. */
  readonly again?: (check: string, isSaved: boolean, name?: string) => string;
  /** The commands of `again` write a page, which `--open` shows. */
  readonly hasPages?: boolean;
  /** The command that shows a correct run, for students who haven't started. */
  readonly example?: string | undefined;
  /** Whether the checks tried other runs than a plain `--check`. */
  readonly hasOtherRuns?: boolean;
  /** How long it took until the points were known. */
  readonly ms?: number | undefined;
  /** Explain several causes, because the reader can't ask for the next one. */
  readonly isReport?: boolean;
  /** Leave out details until the result has at most so many lines; by default, one screen. */
  readonly maxHeight?: number | undefined;
}

const MAX_IN_REPORT = 6;
const MAX_NAMED = 4;
const MAX_TO_DO = 4;
/** In characters. A longer reason for a limit gives way to the name of its check. */
const MAX_REASON = 90;

/**
 * Formats a result for students: a line for each stage, the failure to fix next, the names of the other causes, and the score. Lists all
 * checks with `verbose`, and if only some were chosen.
 */
export function resultText(result: Result, options: ResultOptions): string {
  const { verbose, isReport, maxHeight: rows = Number.POSITIVE_INFINITY } = options;
  const maxHeight = verbose || isReport ? rows : Math.min(rows, MAX_HEIGHT);
  let blocks: readonly string[] = [];
  for (const layout of layoutsFor(options.maxHeight !== undefined)) {
    blocks = blocksOf(result, options, layout).filter((block) => block !== '');
    const text = blocks.join(layout.isDense ? '\n' : '\n\n');
    if (heightOf(text) <= maxHeight) return text;
  }
  const score = firstLines(blocks.at(-1) ?? '', Math.ceil(maxHeight / 2));
  return `${firstLines(blocks.slice(0, -1).join('\n'), maxHeight - heightOf(score))}\n${score}`.trim();
}

/** The beginning of `resultText`, which the explanation of a failure doesn't change: the points and the stages. */
export function resultHead(result: Result, options: ResultOptions): string {
  return wasJudged(result) ? headOf(result, options, ROOMIEST) : '';
}

function headOf(result: Result, options: ResultOptions, layout: Layout): string {
  return [headerOf(result, options), overviewOf(result, options, layout)]
    .filter((block) => block !== '')
    .join(layout.hasStageLine ? '\n' : '\n\n');
}

function headerOf(result: Result, { terminal, ms }: ResultOptions): string {
  const title = terminal.colour.bold(`${labName(result.lab.id)}: ${result.lab.title}`);
  const points = wasJudged(result) ? `${result.points} of ${result.of} points, ` : '';
  return row(terminal, title, ms === undefined ? '' : `${points}${(ms / 1000).toFixed(1)} s`, '');
}

function blocksOf(result: Result, options: ResultOptions, layout: Layout): readonly string[] {
  const { terminal, verbose, isReport } = options;
  const problems = problemBlocks(result.problems, {
    terminal,
    verbose: verbose || isReport,
    isBrief: layout.isDense,
    pathOf: (path) => shownPath(result.submission.folder, path),
  });
  if (!wasJudged(result)) {
    const advice = `Not checked yet: fix ${result.problems.length === 1 ? 'this problem' : 'these problems'} first.`;
    return [
      headerOf(result, options),
      ...problems,
      [advice, ...notices(result), ...unofficial(result)].join('\n'),
    ];
  }
  const blocked = result.checks.filter(({ failure }) => failure?.kind === 'blocked');
  const findings = findingsOf(result, nextFailure(result)?.name);
  const explained = findings.slice(0, explainedCount(result, options));
  const open = result.checks.filter(
    ({ verdict, failure }) => !failure && (verdict === 'fail' || verdict === 'inconclusive'),
  );
  const isBrief = !verbose && !isReport && explained.length > 0;
  const blocks = explained.flatMap((finding) => findingBlocks(finding, result, options, layout));
  const undecided = isBrief ? open.filter(({ verdict }) => verdict !== 'fail') : [];
  const names = [
    ...namesLine(
      explained.length > 0 ? 'Also' : 'Failed',
      findings.slice(explained.length).map((finding) => nameWithCost(finding, result)),
      options,
      verbose || isReport ? '' : '· details: --verbose',
    ),
    ...namesLine(
      'Undecided',
      undecided.map(({ id }) => id),
      options,
    ),
    ...namesLine('New', options.passedBefore ?? [], options, 'passed before your last edit'),
  ].join('\n');
  return [
    headOf(result, options, layout),
    ...problems,
    groupLine(
      terminal,
      blocked,
      `${counted(blocked.length, 'check')} blocked by the errors above, in a task's file or a file that it imports`,
    ),
    ...(isBrief ? [...blocks.slice(0, -1), [blocks.at(-1), names].filter(Boolean).join('\n')] : blocks),
    layout.isDense && explained.length > 0 ? '' : toDo(result, options),
    ...(isBrief ? [] : open.map((check) => unexplained(check, options))),
    isBrief ? '' : names,
    formatNewSeeds(result),
    closing(result, options, layout, explained),
  ];
}

function overviewOf(result: Result, { terminal, verbose }: ResultOptions, { hasStageLine }: Layout): string {
  if (hasStageLine) return stageLine(result, terminal);
  if (!verbose && result.only === undefined) return stageList(result, terminal);
  const list = checkList(result, terminal);
  const isLong = heightOf(list) > (nextFailure(result) === undefined ? MAX_HEIGHT * 0.75 : MAX_HEIGHT / 3);
  return !verbose && isLong ? stageLine(result, terminal) : list;
}

/** The functions that have no body yet, in the order of the checks. */
function toDo(result: Result, { terminal, example }: ResultOptions): string {
  const unwritten = new Map<string, readonly string[]>();
  for (const { failure } of result.checks) {
    if (failure?.kind !== 'not-implemented') continue;
    const { message, place } = failure;
    unwritten.set(
      message,
      place === undefined
        ? [plainText(message)]
        : [place.fn, `${shownPath(result.submission.folder, place.path)}:${place.line}`],
    );
  }
  if (unwritten.size === 0) return '';
  const more = unwritten.size - MAX_TO_DO;
  const lines = [
    table([...unwritten.values()].slice(0, MAX_TO_DO)),
    ...(more > 0 ? [`and ${counted(more, 'other')}`] : []),
  ];
  const isUntouched = example !== undefined && verdictOf(result.checks.filter(isInScope)) === 'not-run';
  return [
    labelled(terminal, 'To do', lines.join('\n')),
    ...(isUntouched ? [labelled(terminal, 'Example', example)] : []),
  ].join('\n');
}

function explainedCount(result: Result, { verbose, isReport }: ResultOptions): number {
  if (verbose) return Number.POSITIVE_INFINITY;
  if (isReport) return MAX_IN_REPORT;
  return currentFinding(result) === undefined ? 0 : 1;
}

function nameWithCost({ name, cost, failure }: ReportItem, { limit }: Result): string {
  const notes = [cost, failure?.isDangerous && limit === undefined ? 'dangerous' : ''].filter(Boolean);
  return notes.length === 0 ? name : `${name} (${notes.join(', ')})`;
}

/** One line with as many names as fit. */
function namesLine(
  label: string,
  names: readonly string[],
  { terminal }: ResultOptions,
  end = '',
): readonly string[] {
  const line = (count: number): string => {
    const more = count < names.length ? ` and ${names.length - count} more` : '';
    return labelled(terminal, label, `${names.slice(0, count).join(', ')}${more} ${end}`.trim());
  };
  let count = Math.min(names.length, MAX_NAMED);
  while (count > 1 && heightOf(line(count)) > 1) count--;
  return count === 0 ? [] : [line(count)];
}

function groupLine(terminal: Terminal, checks: readonly CheckResult[], text: string): string {
  return checks.length === 0
    ? ''
    : row(terminal, `${colouredMark(terminal, verdictOf(checks))} ${text}`, lost(checks), '  ');
}

function findingBlocks(
  finding: ReportItem,
  result: Result,
  options: ResultOptions,
  layout: Layout,
): readonly string[] {
  const { name, check, failure, checks, cost, isWrongStep } = finding;
  const { terminal, hasPages, again, source, verbose, isReport, showsRun } = options;
  const { bold, dim } = terminal.colour;
  const mark = colouredMark(terminal, isWrongStep ? 'warning' : (checks[0]?.verdict ?? 'fail'));
  const head = `${mark} ${bold(name)}  ${isWrongStep ? `A wrong step in ${check.id}` : check.title}`;
  const right = checks.length > 1 ? `${counted(checks.length, 'check')}  ${cost}`.trimEnd() : cost;
  const title = row(terminal, `${head}${checks[0]?.hidden ? dim(' (hidden)') : ''}`, right, '  ');
  if (failure === undefined) return [title];
  const pathOf = (path: string): string => shownPath(result.submission.folder, path);
  const [first = '', ...paragraphs] = explanationText(
    explain(failure, check, { ...result, pathOf }),
    { terminal, source, pathOf },
    layout,
  );
  const others = verbose || isReport ? checks.slice(1).map(({ id }) => id) : [];
  const labels: Readonly<Record<string, string | false | undefined>> = {
    Printed: layout.prints > 0 && shortened(check.output, layout.prints),
    'Same bug': others.join(', '),
    [hasPages ? 'See it' : 'Again']: again && `${again(check.id, true, name)}${hasPages ? ' --open' : ''}`,
  };
  const run = showsRun && failure.run?.trace ? failure.counterexample : [];
  return [
    `${title}\n${first}`,
    ...paragraphs,
    run.length > layout.rows ? run.map((line) => truncated(terminal, `  ${plainText(line)}`)).join('\n') : '',
    Object.entries(labels)
      .flatMap(([label, text]) => (text ? [labelled(terminal, label, text)] : []))
      .join('\n'),
  ];
}

/** A check without a verdict, or a hidden one of which students see only the title and the hint. */
function unexplained(check: CheckResult, { terminal, again }: ResultOptions): string {
  const isHidden = check.hidden && check.verdict === 'fail';
  const command = isHidden ? undefined : again?.(check.id, false);
  return [
    checkRow(terminal, check, lost([check])),
    ...(isHidden ? [] : [paragraph(terminal, `No verdict: ${plainText(check.reason ?? 'not run')}.`, '  ')]),
    ...(check.hint === '' ? [] : [labelled(terminal, 'Hint', check.hint)]),
    ...(command === undefined ? [] : [labelled(terminal, 'Again', command)]),
  ].join('\n');
}

/** The last prints are closest to the failure. */
function shortened(output: string, maxLines: number): string {
  const lines = plainText(output.trimEnd()).split('\n');
  if (lines.length <= maxLines) return lines.join('\n');
  return [
    `… ${counted(lines.length - maxLines, 'earlier line')}; --replay shows all`,
    ...lines.slice(-maxLines),
  ].join('\n');
}

function formatNewSeeds(result: Result): string {
  const { extra } = result;
  if (extra === undefined || extra.seeds === 0) return '';
  const unfinished = extra.unfinished > 0 ? `, ${counted(extra.unfinished, 'check')} unfinished` : '';
  return `${counted(extra.seeds, 'new seed')}, for no points: ${counted(newFailures(result).length, 'new failure')}${unfinished}.`;
}

function notices({ flags }: Result): readonly string[] {
  return flags.map((flag) => `Note: ${plainText(flag)}`);
}

function unofficial({ unofficial }: Result): readonly string[] {
  return unofficial.length === 0 ? [] : [`Unofficial result: ${unofficial.join('; ')}.`];
}

function closing(
  result: Result,
  { terminal, hasOtherRuns, again, verbose, isReport }: ResultOptions,
  { hasNotes }: Layout,
  explained: readonly ReportItem[],
): string {
  const { colour } = terminal;
  const isExplained = (id: string | undefined): boolean => explained.some(({ name }) => name === id);
  const isPartial = result.only !== undefined;
  const limiting = result.checks.find((check) => check.id === result.limit?.check && !isUnwritten(check));
  // The run that is shown may be a smaller one, with other nodes and values.
  const named =
    result.limit &&
    limiting &&
    (isExplained(limiting.id) || result.limit.text.length > MAX_REASON) &&
    !isReport;
  const scored =
    named && result.limit ? { ...result, limit: { ...result.limit, text: limiting.id } } : result;
  const limit = formatLimit(scored);
  const partial = limit === '' ? `${result.points} of ${result.of} points of these checks.` : sentence(limit);
  const isShared = (id: string): boolean =>
    result.checks.some(
      ({ verdict, chargedFor, earned }) => verdict === 'fail' && earned > 0 && chargedFor?.includes(id),
    );
  const details = [
    ...(result.deductions ?? []).filter(({ requirement }) => isShared(requirement)).map(formatDeduction),
    ...result.parts.filter(({ id, forfeited }) => forfeited && !isUnfinished(id, result)).map(formatForfeit),
  ];
  const notes = [
    ...(verbose || isReport ? details : []),
    ...formatSearches(result),
    ...(limit !== '' && hasOtherRuns === true
      ? ['In grading, only the runs of a plain --check can limit the score.']
      : []),
    ...notices(result),
    ...unofficial(result),
    ...(result.provisional ? ['Provisional: a check was inconclusive and needs attention.'] : []),
  ];
  const run = limiting && limit !== '' && !isExplained(limiting.id) ? again?.(limiting.id, true) : undefined;
  const deadline = isPartial || !hasNotes ? '' : formatDeadline(result);
  return [
    ...(hasNotes ? notes : []).map((note) => colour.yellow(paragraph(terminal, note, ''))),
    colour.bold(paragraph(terminal, isPartial ? partial : formatScore(scored), '')),
    ...(run === undefined ? [] : [paragraph(terminal, `See that run: ${run}`, '')]),
    ...(deadline === '' ? [] : [paragraph(terminal, deadline, '')]),
  ].join('\n');
}
