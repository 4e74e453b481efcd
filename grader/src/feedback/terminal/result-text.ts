import { join, relative } from 'node:path';
import { labName } from '../../course/policy/lab-id.ts';
import { isUnwritten } from '../../judging/points/limit.ts';
import { failuresInOrder, nextFailure } from '../../judging/points/next-failure.ts';
import { wasJudged } from '../../judging/result/final.ts';
import type { CheckResult, Result } from '../../judging/result/schema.ts';
import { counted, plainText } from '../../plain-text.ts';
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
import { codeHintsOf, hintOf, requirementOf } from './advice.ts';
import { type FailureOptions, failureParagraphs } from './failure-block.ts';
import { type Finding, findingsOf, lost, newFailures } from './findings.ts';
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
interface ResultOptions extends Pick<FailureOptions, 'terminal' | 'source' | 'labels' | 'verbose'> {
  /** Returns the command that repeats a check. `isSaved`: its failure was saved, by default with its id as `name`. */
  readonly again?: (check: string, isSaved: boolean, name?: string) => string;
  /** Returns the path of the page for a check's failure. */
  readonly picture?: (check: string) => string;
  /** The command that shows a correct run, for students who haven't started. */
  readonly example?: string | undefined;
  /** Whether the checks tried other runs than a plain `--check`. */
  readonly hasOtherRuns?: boolean;
  /** How long it took until the points were known. */
  readonly ms?: number | undefined;
  /** Explain several causes, because the reader can't ask for the next one. */
  readonly isReport?: boolean;
  /** Leave out details until the result has at most so many lines. */
  readonly maxHeight?: number | undefined;
}

/** How much room a result takes. */
interface Layout {
  /** The code of the explained failure ends within so many lines, empty ones included. */
  readonly height: number;
  readonly maxSteps: number;
  /** No empty lines, one line for the stages, and one for all other causes. */
  readonly isCompact?: boolean;
  /** Without notes, prints and the picture. */
  readonly isBare?: boolean;
}

const FULL: Layout = { height: 40, maxSteps: 8 };
/** What a low terminal gives up, in this order. */
const SHORTER: readonly Layout[] = [
  ...[8, 4, 2, 0].map((maxSteps) => ({ ...FULL, maxSteps, isCompact: true })),
  ...Array.from({ length: FULL.height / 2 }, (_, i) => ({
    height: FULL.height - 2 * i,
    maxSteps: 0,
    isCompact: true,
    isBare: true,
  })),
];
const MAX_IN_REPORT = 6;
const MAX_NAMED = 3;
const MAX_TO_DO = 4;
const MIN_OUTPUT_LINES = 2;

/**
 * Formats a result for students: a line for each stage, the failure to fix next with the student's code, a line for each other
 * cause, and the score. Lists all checks with `verbose`, and if only some were chosen.
 */
export function resultText(result: Result, options: ResultOptions): string {
  const { maxHeight = Number.POSITIVE_INFINITY } = options;
  let blocks: readonly string[] = [];
  for (const layout of [FULL, ...SHORTER]) {
    blocks = blocksOf(result, options, layout).filter((block) => block !== '');
    const text = blocks.join(layout.isCompact ? '\n' : '\n\n');
    if (heightOf(text) <= maxHeight) return text;
  }
  const score = firstLines(blocks.at(-1) ?? '', Math.ceil(maxHeight / 2));
  return `${firstLines(blocks.slice(0, -1).join('\n'), maxHeight - heightOf(score))}\n${score}`.trim();
}

/** The beginning of `resultText`, which the explanation of a failure doesn't change: the points and the stages. */
export function resultHead(result: Result, options: ResultOptions): string {
  return wasJudged(result)
    ? [headerOf(result, options), overviewOf(result, options, FULL)]
        .filter((block) => block !== '')
        .join('\n\n')
    : '';
}

function headerOf(result: Result, { terminal, ms }: ResultOptions): string {
  const title = terminal.colour.bold(`${labName(result.lab.id)}: ${result.lab.title}`);
  const points = wasJudged(result) ? `${result.points} of ${result.of} points, ` : '';
  return row(terminal, title, ms === undefined ? '' : `${points}${(ms / 1000).toFixed(1)} s`, '');
}

function blocksOf(result: Result, options: ResultOptions, layout: Layout): readonly string[] {
  const { terminal, verbose, isReport } = options;
  const header = headerOf(result, options);
  const problems = problemBlocks(result.problems, {
    terminal,
    verbose: verbose || isReport,
    pathOf: (path) => pathOf(result, path),
  });
  if (!wasJudged(result)) {
    const advice = `Not checked yet: fix ${result.problems.length === 1 ? 'this problem' : 'these problems'} first.`;
    return [header, ...problems, [advice, ...notices(result), ...unofficial(result)].join('\n')];
  }
  const blocked = result.checks.filter(({ failure }) => failure?.kind === 'blocked');
  const top = [
    header,
    overviewOf(result, options, layout),
    ...problems,
    groupLine(terminal, blocked, 'blocked by the errors above'),
  ].filter((block) => block !== '');
  const findings = findingsOf(result, nextFailure(result)?.name, terminal);
  const explained = findings.slice(0, explainedCount(result, options));
  const height = verbose || isReport ? layout.height : layout.height - heightOf(top.join('\n\n')) - 1;
  const open = result.checks.filter(
    ({ verdict, failure }) => !failure && (verdict === 'fail' || verdict === 'inconclusive'),
  );
  const isBrief = !verbose && !isReport && explained.length > 0;
  return [
    ...top,
    ...explained.flatMap((finding) => findingBlocks(finding, result, options, { ...layout, height })),
    layout.isBare && explained.length > 0 ? '' : toDo(result, options),
    findingList(findings.slice(explained.length), options, layout),
    ...(isBrief
      ? [groupLine(terminal, open, 'without details')]
      : open.map((check) => unexplained(check, options))),
    formatNewSeeds(result),
    closing(result, options, layout, explained),
  ];
}

function overviewOf(result: Result, { terminal, verbose }: ResultOptions, { isCompact }: Layout): string {
  if (isCompact) return stageLine(result, terminal);
  if (!verbose && result.only === undefined) return stageList(result, terminal);
  const list = checkList(result, terminal);
  const hidesCode = !verbose && nextFailure(result) !== undefined && heightOf(list) > FULL.height / 3;
  return hidesCode ? stageLine(result, terminal) : list;
}

/** The functions that have no body yet, in the order of the checks. */
function toDo(result: Result, { terminal, example }: ResultOptions): string {
  const unwritten = new Map<string, readonly string[]>();
  for (const { failure } of result.checks) {
    if (failure?.kind !== 'not-implemented') continue;
    const { message, place } = failure;
    unwritten.set(
      message,
      place === undefined ? [plainText(message)] : [place.fn, `${pathOf(result, place.path)}:${place.line}`],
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
  const hasOnlyUnscored = result.problems.length + failuresInOrder(result).length === 0;
  return nextFailure(result) !== undefined || hasOnlyUnscored ? 1 : 0;
}

/** The other findings, with a line each. */
function findingList(
  findings: readonly Finding[],
  { terminal, again, picture }: ResultOptions,
  { isCompact }: Layout,
): string {
  const [first] = findings;
  if (first === undefined) return '';
  if (isCompact)
    return truncated(
      terminal,
      `${colouredMark(terminal, 'fail')} ${counted(findings.length, 'other cause')}: ${findings.map(({ name }) => name).join(', ')}`,
    );
  const lines = findings.map(({ head, cost, checks }) => {
    const right = checks.length > 1 ? `${counted(checks.length, 'check')}  ${lost(checks)}`.trimEnd() : cost;
    return row(
      terminal,
      truncated({ ...terminal, width: terminal.width - right.length - 2 }, head),
      right,
      '  ',
    );
  });
  // Only saved failures have a picture.
  const one = again && picture ? `, or --replay ${first.name} for one of them` : '';
  return [
    ...lines,
    terminal.colour.dim(paragraph(terminal, `Use --verbose for the details${one}.`, '  ')),
  ].join('\n');
}

function groupLine(terminal: Terminal, checks: readonly CheckResult[], why: string): string {
  if (checks.length === 0) return '';
  const ids =
    checks.length > MAX_NAMED ? counted(checks.length, 'check') : checks.map(({ id }) => id).join(', ');
  return row(
    terminal,
    `${colouredMark(terminal, verdictOf(checks))} ${terminal.colour.bold(ids)}  ${why}`,
    lost(checks),
    '  ',
  );
}

/** Explains a finding. Its code ends within `height` lines. */
function findingBlocks(
  { name, check, failure, head, cost, checks }: Finding,
  result: Result,
  options: ResultOptions,
  { maxSteps, height, isBare }: Layout,
): readonly string[] {
  const { terminal, picture, again, source } = options;
  const title = row(terminal, head, cost, '  ');
  if (failure === undefined) return [title];
  const hints = codeHintsOf(failure, result.hints ?? [], source);
  const labels: Readonly<Record<string, string | false | undefined>> = {
    Printed: !isBare && shortened(check.output, MIN_OUTPUT_LINES + maxSteps),
    Handout: requirementOf(failure),
    // A slip in the code comes with its own fix.
    Hint: hints.length === 0 && hintOf(failure, check.hint),
    Picture: !isBare && !failure.run?.isUnshrunk && picture?.(name),
    Again: again?.(check.id, true, name),
  };
  return [
    title,
    ...failureParagraphs(failure, check.title, {
      ...{ ...options, hints, maxSteps },
      height: height - heightOf(title) - 1,
      pathOf: (path) => pathOf(result, path),
    }),
    Object.entries(labels)
      .flatMap(([label, text]) => (text ? [labelled(terminal, label, text)] : []))
      .join('\n'),
    isBare ? '' : groupLine(terminal, checks.slice(1), 'same cause'),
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
  { terminal, hasOtherRuns, again }: ResultOptions,
  { isBare }: Layout,
  explained: readonly Finding[],
): string {
  const { colour } = terminal;
  const isPartial = result.only !== undefined;
  const limit = formatLimit(result);
  const partial = limit === '' ? `${result.points} of ${result.of} points of these checks.` : sentence(limit);
  const score = isPartial ? partial : formatScore(result);
  const isShared = (id: string): boolean =>
    result.checks.some(
      ({ verdict, chargedFor, earned }) => verdict === 'fail' && earned > 0 && chargedFor?.includes(id),
    );
  const notes = [
    ...(result.deductions ?? []).filter(({ requirement }) => isShared(requirement)).map(formatDeduction),
    ...result.parts.map(formatForfeit).filter((text) => text !== ''),
    ...formatSearches(result),
    ...(limit !== '' && hasOtherRuns === true
      ? ['In grading, only the runs of a plain --check can limit the score.']
      : []),
    ...notices(result),
    ...unofficial(result),
    ...(result.provisional ? ['Provisional: a check was inconclusive and needs attention.'] : []),
  ];
  const limiting = result.checks.find((check) => check.id === result.limit?.check && !isUnwritten(check));
  const run =
    limiting && !explained.some(({ name }) => name === limiting.id) ? again?.(limiting.id, true) : undefined;
  const deadline = isPartial || isBare ? '' : formatDeadline(result);
  return [
    ...(isBare ? [] : notes).map((note) => colour.yellow(paragraph(terminal, note, ''))),
    colour.bold(paragraph(terminal, score, '')),
    ...(run === undefined ? [] : [paragraph(terminal, `See that run: ${run}`, '')]),
    ...(deadline === '' ? [] : [paragraph(terminal, deadline, '')]),
  ].join('\n');
}

/** A path in the submission, relative to the current folder. */
function pathOf({ submission: { folder } }: Result, path: string): string {
  const short = relative(process.cwd(), folder);
  return join(short.startsWith('..') ? folder : short, plainText(path));
}
