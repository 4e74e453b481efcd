import { join, relative } from 'node:path';
import { wasJudged } from '../judging/final.ts';
import { isUnwritten } from '../judging/limit.ts';
import { type Cause, causesOf, gravestChecks } from '../judging/same-cause.ts';
import { nameOfWrongStep } from '../judging/saved-failures.ts';
import type { CheckFailure, CheckResult, Result, ResultProblem } from '../judging/schema.ts';
import { labelled, type Paper, paragraph, row, table, truncated } from '../paper.ts';
import { counted, plainText } from '../plain-text.ts';
import { type FailureOptions, failureParagraphs, frameLines } from './failure-block.ts';
import {
  formatDeadline,
  formatDeduction,
  formatForfeit,
  formatLimit,
  formatScore,
  formatSearches,
  sentence,
} from './score-text.ts';

/** Options that depend on where a sheet is shown. */
interface SheetOptions extends Pick<FailureOptions, 'paper' | 'source' | 'labels' | 'verbose'> {
  /** Returns the command that repeats a check. `isSaved`: its failure was saved, by default with its id as `name`. */
  readonly again?: (check: string, isSaved: boolean, name?: string) => string;
  /** Returns the path of the page for a check's failure. */
  readonly picture?: (check: string) => string;
  /** The command that shows a correct run, for students who haven't started. */
  readonly example?: string | undefined;
  /** Whether the checks tried other runs than a plain `--check`. */
  readonly hasOtherRuns?: boolean;
  /** How long the checks took. */
  readonly ms?: number;
}

/** More causes are listed without details. Students fix one at a time. */
const MAX_EXPLAINED = 3;
const MAX_TO_DO = 4;
const MAX_OUTPUT_LINES = 10;
/** Of more requirements, only the numbers are shown. */
const MAX_REQUIREMENTS = 2;
const MARKS = { pass: '✓', fail: '✗', inconclusive: '?', 'not-run': '·' } as const;

/**
 * Formats a result for students: a line for each part, each cause of failures with the student's code, and the
 * score. Lists all checks with `verbose`, and if only some were chosen.
 */
export function sheet(result: Result, options: SheetOptions): string {
  const { paper, ms } = options;
  const title = paper.colour.bold(`${result.lab.id.replace('lab', 'Lab ')}: ${result.lab.title}`);
  const header = row(paper, title, ms === undefined ? '' : `${(ms / 1000).toFixed(1)} s`, '');
  const problems = result.problems.map((problem) => problemBlock(problem, result, paper));
  const blocks = wasJudged(result)
    ? [
        options.verbose || result.only !== undefined ? checkList(result, paper) : partList(result, paper),
        ...problems,
        toDo(result, options),
        ...failureBlocks(result, options),
        ...wrongStepBlocks(result, options),
        ...extraBlocks(result, options),
        closing(result, options),
      ]
    : [
        ...problems,
        [
          `Not checked yet: fix ${result.problems.length === 1 ? 'this problem' : 'these problems'} first.`,
          ...notices(result),
          ...unofficial(result),
        ].join('\n'),
      ];
  return [header, ...blocks].filter((block) => block !== '').join('\n\n');
}

function isInScope({ verdict }: CheckResult): boolean {
  return verdict !== 'not-run';
}

function colouredMark({ colour }: Paper, verdict: CheckResult['verdict']): string {
  const colours = {
    pass: colour.green,
    fail: colour.red,
    inconclusive: colour.yellow,
    'not-run': colour.dim,
  };
  return colours[verdict](MARKS[verdict]);
}

/** Whether all checks passed; `not-run` if nothing was written yet. */
function verdictOf(checks: readonly CheckResult[]): CheckResult['verdict'] {
  if (checks.every(({ verdict }) => verdict === 'pass')) return 'pass';
  if (checks.every(({ failure }) => failure?.kind === 'not-implemented')) return 'not-run';
  return checks.some(({ verdict }) => verdict === 'fail') ? 'fail' : 'inconclusive';
}

function partList(result: Result, paper: Paper): string {
  const rows = result.parts.map((part) => {
    const checks = result.checks.filter((check) => check.part === part.id && isInScope(check));
    const passedCount = checks.filter(({ verdict }) => verdict === 'pass').length;
    const verdict = verdictOf(checks);
    const note = {
      pass: part.points < part.of ? 'deduction' : '',
      'not-run': 'to do',
      fail: `${passedCount} of ${counted(checks.length, 'check')}`,
      inconclusive: `${passedCount} of ${counted(checks.length, 'check')}`,
    }[verdict];
    const points = `${String(part.points).padStart(2)} of ${String(part.of).padStart(2)}`;
    const bonus = part.bonus === true ? ' (bonus)' : '';
    return [
      `  ${colouredMark(paper, verdict)} ${part.title}${bonus}`,
      points,
      paper.colour.dim(part.forfeited ? 'unsafe' : note),
    ];
  });
  // Narrow terminals have no room for the number of checks.
  const texts = [table(rows), table(rows.map((cells) => cells.slice(0, 2)))];
  const fitting = texts.find((text) => text.split('\n').every((line) => truncated(paper, line) === line));
  return fitting ?? rows.map(([title, points]) => `${title}\n    ${points}`).join('\n');
}

function checkList(result: Result, paper: Paper): string {
  const inScope = result.checks.filter(isInScope);
  // A single failure is explained below.
  if (inScope.length === 1 && inScope[0]?.failure !== undefined) return '';
  return result.parts
    .flatMap((part) => {
      const checks = result.checks.filter((check) => check.part === part.id && isInScope(check));
      if (checks.length === 0) return [];
      return [
        [
          row(paper, paper.colour.bold(part.title), `${part.points} of ${part.of}`, ''),
          ...checks.map((check) => {
            const head = checkRow(paper, check, `${check.earned} of ${check.points}`);
            return check.note === undefined
              ? head
              : `${head}\n${paragraph(paper, paper.colour.dim(check.note), '    ')}`;
          }),
        ].join('\n'),
      ];
    })
    .join('\n\n');
}

function checkRow(paper: Paper, check: CheckResult, right: string): string {
  const hidden = check.hidden ? paper.colour.dim(' (hidden)') : '';
  const title = `${paper.colour.bold(check.id)}  ${check.title}${hidden}`;
  return row(paper, `${colouredMark(paper, check.verdict)} ${title}`, right, '  ');
}

/** The functions that have no body yet, in the order of the checks. */
function toDo(result: Result, { paper, example }: SheetOptions): string {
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
    labelled(paper, 'To do', lines.join('\n')),
    ...(isUntouched ? [labelled(paper, 'Example', example)] : []),
  ].join('\n');
}

function failureBlocks(result: Result, options: SheetOptions): readonly string[] {
  const { paper, verbose } = options;
  const open = result.checks.filter(
    (check) => (check.verdict === 'fail' || check.verdict === 'inconclusive') && !isUnwritten(check),
  );
  const causes = causesOf(open, gravestChecks(result));
  const explained = verbose === true ? causes : causes.slice(0, MAX_EXPLAINED);
  const rest = causes.slice(explained.length);
  const blocked = result.checks.filter(({ failure }) => failure?.kind === 'blocked');
  return [
    groupLine(paper, blocked, 'blocked by the errors above'),
    ...explained.map((cause) => causeBlock(cause, result, options)),
    [
      ...rest.map(({ check, others }) => checkRow(paper, check, lost([check, ...others]))),
      ...(rest.length === 0 ? [] : [paper.colour.dim('  Use --verbose for the details.')]),
    ].join('\n'),
    ...open.filter(({ failure }) => failure === undefined).map((check) => unexplained(check, options)),
  ];
}

function lost(checks: readonly CheckResult[]): string {
  const points = checks.reduce((sum, check) => sum + check.points - check.earned, 0);
  return points === 0 ? '' : `−${points}`;
}

function groupLine(paper: Paper, checks: readonly CheckResult[], why: string): string {
  if (checks.length === 0) return '';
  const ids =
    checks.length > MAX_EXPLAINED ? counted(checks.length, 'check') : checks.map(({ id }) => id).join(', ');
  return row(paper, `${colouredMark(paper, 'fail')} ${paper.colour.bold(ids)}  ${why}`, lost(checks), '  ');
}

function causeBlock({ check, others }: Cause, result: Result, options: SheetOptions): string {
  const { paper, again } = options;
  return [
    checkRow(paper, check, lost([check])),
    ...failureParagraphs(check.failure, check.title, {
      ...options,
      pathOf: (path) => pathOf(result, path),
    }),
    labels(check.id, check.failure, check, options, again?.(check.id, true)),
    groupLine(paper, others, 'same cause'),
  ]
    .filter((block) => block !== '')
    .join('\n\n');
}

/** Deductions for wrong steps in checks that passed. */
function wrongStepBlocks(result: Result, options: SheetOptions): readonly string[] {
  const { paper, again, verbose } = options;
  const passed = new Set(result.checks.filter(({ verdict }) => verdict === 'pass').map(({ id }) => id));
  return (result.deductions ?? [])
    .filter(({ check }) => passed.has(check))
    .map(({ requirement, points, check, failure }, i) => {
      const title = `${paper.colour.bold(`Requirement ${requirement}`)}  a wrong step in ${check}`;
      const head = row(paper, `${paper.colour.yellow('!')} ${title}`, `−${points}`, '  ');
      if (failure === undefined) return head;
      const name = nameOfWrongStep(requirement);
      const isExplained = verbose === true || i < MAX_EXPLAINED;
      return [
        head,
        ...(isExplained
          ? failureParagraphs(failure, '', { ...options, pathOf: (path) => pathOf(result, path) })
          : []),
        labels(name, failure, { hint: '', output: '' }, options, again?.(check, true, name)),
      ].join('\n\n');
    });
}

/** The last lines about a failure: requirement, hint, output, and how to continue. */
function labels(
  id: string,
  { requirements = [], hint }: CheckFailure,
  check: Pick<CheckResult, 'hint' | 'output'>,
  { paper, picture }: SheetOptions,
  again: string | undefined,
): string {
  const handout =
    requirements.length > MAX_REQUIREMENTS
      ? [requirements.map(({ id }) => id).join(', ')]
      : requirements.map(({ id, text }) => `${id} ${text}`);
  const lines: readonly (readonly [string, string | undefined])[] = [
    ['Printed', shortened(check.output)],
    ...handout.map((text, i) => [i === 0 ? 'Handout' : '', text] as const),
    ['Hint', hint ?? check.hint],
    ['Picture', picture?.(id)],
    ['Again', again],
  ];
  return lines
    .flatMap(([label, text]) => (text === undefined || text === '' ? [] : [labelled(paper, label, text)]))
    .join('\n');
}

/** A check without a verdict, or a hidden one of which students see only the title and the hint. */
function unexplained(check: CheckResult, { paper, again }: SheetOptions): string {
  const isHidden = check.hidden && check.verdict === 'fail';
  const command = isHidden ? undefined : again?.(check.id, false);
  return [
    checkRow(paper, check, lost([check])),
    ...(isHidden ? [] : [paragraph(paper, `No verdict: ${plainText(check.reason ?? 'not run')}.`, '  ')]),
    ...(check.hint === '' ? [] : [labelled(paper, 'Hint', check.hint)]),
    ...(command === undefined ? [] : [labelled(paper, 'Again', command)]),
  ].join('\n');
}

function shortened(output: string): string {
  const lines = plainText(output.trimEnd()).split('\n');
  if (lines.length <= MAX_OUTPUT_LINES) return lines.join('\n');
  return [...lines.slice(0, MAX_OUTPUT_LINES), `… and ${lines.length - MAX_OUTPUT_LINES} more lines`].join(
    '\n',
  );
}

/** The results of unscored runs, without failures that are already shown above. */
function extraBlocks(result: Result, options: SheetOptions): readonly string[] {
  const { extra } = result;
  if (extra === undefined) return [];
  const { paper, again } = options;
  const failed = new Set(result.checks.filter(({ verdict }) => verdict === 'fail').map(({ id }) => id));
  const failures = extra.failures.filter(({ id }) => !failed.has(id));
  const unfinished = extra.unfinished > 0 ? `, ${counted(extra.unfinished, 'check')} unfinished` : '';
  const found = counted(failures.length, 'new failure');
  return [
    ...failures.map(({ id, title, failure }) =>
      [
        row(paper, `${colouredMark(paper, 'fail')} ${paper.colour.bold(id)}  ${title}`, 'no points', '  '),
        ...failureParagraphs(failure, title, { ...options, pathOf: (path) => pathOf(result, path) }),
        labels(id, failure, { hint: '', output: '' }, options, again?.(id, true)),
      ].join('\n\n'),
    ),
    extra.seeds > 0 ? `${counted(extra.seeds, 'new seed')}, for no points: ${found}${unfinished}.` : '',
  ];
}

function notices({ flags }: Result): readonly string[] {
  return flags.map((flag) => `Note: ${plainText(flag)}`);
}

function unofficial({ unofficial }: Result): readonly string[] {
  return unofficial.length === 0 ? [] : [`Unofficial result: ${unofficial.join('; ')}.`];
}

function closing(result: Result, { paper, hasOtherRuns }: SheetOptions): string {
  const { colour } = paper;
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
  const deadline = isPartial ? '' : formatDeadline(result);
  return [
    ...notes.map((note) => colour.yellow(paragraph(paper, note, ''))),
    colour.bold(paragraph(paper, score, '')),
    ...(deadline === '' ? [] : [paragraph(paper, deadline, '')]),
  ].join('\n');
}

/** An error that blocks checks, with the code around it. */
function problemBlock(problem: ResultProblem, result: Result, paper: Paper): string {
  const { colour } = paper;
  const at = problem.line > 0 ? `:${problem.line}:${problem.column}` : '';
  const where = problem.path === '' ? '' : `${colour.bold(`${pathOf(result, problem.path)}${at}`)}  `;
  return [
    `${colour.red('✗')} ${where}${KINDS[problem.kind]}`,
    paragraph(paper, plainText(problem.message), '  '),
    ...(problem.instead === undefined ? [] : [paragraph(paper, plainText(problem.instead), '  ')]),
    ...(problem.frame === undefined ? [] : frameLines(paper, problem.frame)),
  ].join('\n');
}

const KINDS: Readonly<Record<ResultProblem['kind'], string>> = {
  missing: 'missing file',
  syntax: 'syntax error',
  structure: 'not allowed here',
  types: 'type error',
  bundle: 'import',
  submission: 'unreadable submission',
};

/** A path in the submission, relative to the current folder. */
function pathOf({ submission: { folder } }: Result, path: string): string {
  const short = relative(process.cwd(), folder);
  return join(short.startsWith('..') ? folder : short, plainText(path));
}
